/**
 * Thrown, with the same text, where etcd-io/raft panics: the member's state is corrupt, or it received input that no correct member
 * sends. Never caught inside the engine; the driver stops the member.
 */
export class RaftPanic extends Error {
  constructor(text: string) {
    super(text);
    this.name = 'RaftPanic';
  }
}
