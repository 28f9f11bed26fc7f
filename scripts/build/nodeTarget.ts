/** The build target of the bundles that run in Node: the oldest version that `engines` in package.json allows. */
import project from '../../package.json' with { type: 'json' };

export const NODE_TARGET: string = project.engines.node.replace('>=', 'node');
