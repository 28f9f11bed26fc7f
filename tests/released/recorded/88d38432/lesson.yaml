# Uses every field that version 4 of the run and assignment formats adds, except those of drills.
id: watching
title: {en: "Watching a key", zh: "监听一个 key"}
summary: A watch reports every later put.
try:
  - text: Run `get color`{prompt}.
    done: outcome(get) == "ok"
scenario: {members: 3, electionTimeouts: {1: [10], 2: [13], 3: [17]}}
steps:
  - &ready
    until: leader() == n1 && all(n => commit(n) >= 1)
  - say: n1 is the leader.
    draw: simple
  - do: [reader@n2$ watch color, wait 100ms, n1$ put color red, wait 200ms]
  - ask: Will the watch report a second put?
    show: store
    draw: [links, roles, clients, createRevisions, modRevisions, knownKeys]
    answers:
      - {text: "No", why: A watch stays open.}
      - {text: "Yes", isRight: true, why: It reports every later revision.}
  - do: [n1$ put color blue, wait 200ms]
  - say: The watch has reported both puts.
    show: store
    draw: [links, roles, clients, timeline, panels]
challenge:
  text: Set `color` to `green`.
  why: A put needs a leader and a majority.
  draw: [links, roles, log]
  hiddenActions: [put]
  steps: [*ready]
  goal: kv(n1, 'color') == green
  allowed: [write]
  solution:
    - do: [n1$ put color green, wait 200ms]
