/** framer-motion's animation features, in a module of their own so that they can be lazy-loaded. */

export { domAnimation } from 'framer-motion';
