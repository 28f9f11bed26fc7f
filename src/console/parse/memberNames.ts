/** Finds the members that a command for a real host names: by host, container, pod, unit or data directory. */

/** `n3`, `root@n3`, `etcd3`, `app-etcd-3-1`, `infra3.service`, `/data/n3.etcd`. */
const NUMBERED_NAME = /(?:^|[\s@/=_*.-])([nm]|(?:etcd|node|infra|member|machine|server|host|master)[-_]?)0?(\d)(?![\da-z]|\.\d)/i;
const KUBERNETES_TOOLS = /^(?:kubectl|oc|k3s|microk8s(?:\.kubectl)?)$/;

/**
 * Their ordinals, without duplicates.
 * @param program decides whether `etcd-0` is a pod of a StatefulSet, which counts from 0
 */
export function membersIn(words: readonly string[], program = ''): readonly number[] {
  const ordinals = words.map((word) => {
    const [, prefix, digit = 0] = NUMBERED_NAME.exec(word) ?? [];
    return Number(digit) + (prefix === 'etcd-' && KUBERNETES_TOOLS.test(program) ? 1 : 0);
  });
  return [...new Set(ordinals)].filter((ordinal) => ordinal > 0);
}
