title: {en: "A slow clock keeps the lease alive", zh: "时钟太慢，租约迟迟不过期"}
scenario:
  unsafe: [lease-read]
  electionTimeouts: {1: [10], 2: [14, 10], 3: [18, 16]}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do:
      - old = n1$ put x old
      - wait 300ms
  - say:
      en: "x is old. The leader n1 is about to be isolated, with its clock running at a quarter of the speed."
      zh: "x 的值是 old。Leader n1 即将被隔离，同时它的时钟降到四分之一的速度。"
    of: n1
  - do:
      - clock n1 x0.25
      - isolate n1
  - until: leaders() == 2
  - do: new = n2$ put x new
  - until: ok(new)
  - do: wait 700ms
  - say:
      en: "n2 has taken over and committed x=new. By n1's clock, less than one election timeout has passed, so it still serves lease reads."
      zh: "n2 已接任并提交了 x=new。但按 n1 的时钟，还没过完一个选举超时，它仍然提供租约读。"
    of: n1
  - do:
      - r = n1$ get x
      - wait 20ms
  - expect: role(n1) == leader && prints(r) == 'x old'
  - say:
      en: "n1 returned old. A round of heartbeats would have failed, however slow the clock."
      zh: "n1 返回了 old。如果用一轮心跳来确认，无论时钟多慢，这次读都不会成功。"
    of: n1
