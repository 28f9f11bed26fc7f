/**
 * Checks on the rendered stage, by geometry and hit tests: the cluster is a ring, its links can be clicked, and its labels are
 * free.
 */
import type { Page } from '@playwright/test';

interface RingReport {
  /** The size of the stage, px. */
  readonly width: number;
  readonly height: number;
  /** Member centres relative to the stage, by ordinal. */
  readonly centres: readonly (readonly [number, number])[];
  readonly walls: number;
  readonly shadings: number;
  /** The island letters on the members, by ordinal. */
  readonly letters: string;
  readonly smallestFont: number;
  /** The value line of each running member. */
  readonly values: readonly string[];
  /** The request and result beside each member, by ordinal. */
  readonly clients: Readonly<Record<string, string>>;
  /** The cards of clients that have made no request. */
  readonly idleClients: readonly string[];
  /** The messages that have a label. */
  readonly messages: readonly string[];
  readonly problems: readonly string[];
}

/** Waits until the stage has adapted to its box, and then inspects it. */
export function inspectRing(page: Page): Promise<RingReport> {
  return page.evaluate(async () => {
    const find = () => document.querySelector<HTMLElement>('[data-region="stage"]');
    // A list of clients takes a part of the height.
    const isAdapted = () => {
      const [picture, , list] = find()?.querySelectorAll('svg[role="presentation"]') ?? [];
      const spare = (find()?.clientHeight ?? 0) - (picture?.clientHeight ?? 0);
      return picture !== undefined && picture.clientWidth === find()?.clientWidth && (list ? spare > 0 : spare === 0);
    };
    for (let stable = 0; stable < 3; stable = isAdapted() ? stable + 1 : 0) await new Promise(requestAnimationFrame);
    const stage = find();
    if (stage === null) throw new Error('there is no stage');
    const box = stage.getBoundingClientRect();
    const all = <E extends Element>(selector: string) => [...stage.querySelectorAll<E>(selector)];
    type Point = { readonly x: number; readonly y: number };
    const endsOf = (path: SVGPathElement | undefined) => {
      const matrix = path?.getScreenCTM();
      if (path === undefined || matrix == null) throw new Error('a line is not rendered');
      const at = (length: number): Point => path.getPointAtLength(length).matrixTransform(matrix);
      return { from: at(0), to: at(path.getTotalLength()) };
    };
    const along = ({ from, to }: ReturnType<typeof endsOf>, t: number) => ({
      x: from.x + (to.x - from.x) * t,
      y: from.y + (to.y - from.y) * t,
    });
    const distance = (line: ReturnType<typeof endsOf>, { x, y }: Point) => {
      const dx = line.to.x - line.from.x;
      const dy = line.to.y - line.from.y;
      const near = along(line, Math.max(0, Math.min(1, ((x - line.from.x) * dx + (y - line.from.y) * dy) / (dx * dx + dy * dy))));
      return Math.hypot(near.x - x, near.y - y);
    };

    // A member's first circle is its click target, which is up to 6 px larger than its outermost ring.
    const members = all('[data-stage-member]').map((element) => {
      const { x, y, width } = (element.querySelector('circle') ?? element).getBoundingClientRect();
      return { element, name: element.getAttribute('data-stage-member') ?? '', x: x + width / 2, y: y + width / 2, r: width / 2 };
    });
    // A link's last path is its click target.
    const links = all('[data-link]').map((element) => ({
      name: element.getAttribute('data-link') ?? '',
      ...endsOf([...element.querySelectorAll('path')].at(-1)),
    }));
    const walls = all<SVGPathElement>('[data-wall] > path').flatMap((path) => {
      const pieces = (path.getAttribute('d') ?? '').matchAll(/([-\d.]+) ([-\d.]+)(?=L([-\d.]+) ([-\d.]+))/g);
      const onScreen = (x = '', y = ''): Point => ({ x: box.x + Number(x), y: box.y + Number(y) });
      return [...pieces].map(([, x1, y1, x2, y2]) => ({ from: onScreen(x1, y1), to: onScreen(x2, y2) }));
    });
    const shadings = all<SVGPathElement>('[data-shading]');
    const problems: string[] = [];

    const extent = (axis: 'x' | 'y') => Math.max(...members.map((m) => m[axis])) - Math.min(...members.map((m) => m[axis]));
    const aspect = extent('x') / extent('y');
    if (!(aspect > 0.6 && aspect < 1.8)) problems.push(`the ring's aspect ratio is ${aspect.toFixed(2)}`);
    for (const member of members) {
      const { element, name, x, y, r } = member;
      const rim = Array.from({ length: 12 }, (_, i) => ({
        x: x + (r - 6) * Math.cos((i * Math.PI) / 6),
        y: y + (r - 6) * Math.sin((i * Math.PI) / 6),
      }));
      if (![member, ...rim].every((at) => element.contains(document.elementFromPoint(at.x, at.y))))
        problems.push(`n${name} is covered`);
      if (walls.some((wall) => distance(wall, member) < r - 4)) problems.push(`a wall runs through n${name}`);
      for (const link of links) if (distance(link, member) < r - 1) problems.push(`link ${link.name} passes through n${name}`);
      // A member that is down is in no island, and may lie in any area.
      for (const shading of element.getAttribute('data-health') === 'up' ? shadings : []) {
        const isOwn = shading.getAttribute('data-shading')?.split(' ').includes(name);
        const shaded = rim.filter((at) => shading.isPointInFill(new DOMPoint(at.x - box.x, at.y - box.y)));
        if (shaded.length !== (isOwn ? rim.length : 0)) problems.push(`n${name} is shaded wrongly`);
      }
    }
    // A text's box includes the font's line spacing, which has no ink.
    const labels = all(
      '[data-member-role], [data-member-value], [data-client-at], [data-fault-label], [data-island-label] > *, [data-wall] rect',
    ).map((element) => {
      const { left, right, top, bottom, height } = element.getBoundingClientRect();
      const spacing = element.tagName === 'text' || element.matches('[data-client-at]') ? Math.min(3, height * 0.15) : 1;
      const isListed = element.closest('svg') !== members[0]?.element.closest('svg');
      const owner =
        element.closest('[data-stage-member]')?.getAttribute('data-stage-member') ??
        (isListed ? null : element.getAttribute('data-client-at'));
      const name = `"${element.textContent || element.tagName}"`;
      return { element, name, owner, left, right, top: top + spacing, bottom: bottom - spacing };
    });
    // The labels of messages are on the canvas, and their text version has their bounds.
    for (const element of all('[data-flight-label]')) {
      const [x = 0, y = 0, width = 0, height = 0] = (element.getAttribute('data-flight-label') ?? '').split(',').map(Number);
      const left = box.x + x;
      const top = box.y + y;
      labels.push({ element, name: `"${element.textContent}"`, owner: null, left, top, right: left + width, bottom: top + height });
    }
    const distanceFrom = ({ left, right, top, bottom }: (typeof labels)[number], { x, y }: Point) =>
      Math.hypot(Math.max(left - x, 0, x - right), Math.max(top - y, 0, y - bottom));
    const pointsOf = (line: ReturnType<typeof endsOf>) => Array.from({ length: 201 }, (_, i) => along(line, i / 200));
    for (const [i, label] of labels.entries()) {
      const { element, name, left, right, top, bottom } = label;
      if (left < box.left || right > box.right || top < box.top || bottom > box.bottom) problems.push(`${name} is clipped`);
      for (const other of labels.slice(0, i))
        if (left < other.right && other.left < right && top < other.bottom && other.top < bottom)
          problems.push(`${name} overlaps ${other.name}`);
      for (const member of members)
        if (distanceFrom(label, member) < member.r - 6 && !member.element.contains(element))
          problems.push(`${name} lies on n${member.name}`);
      // A wall's button lies on its wall. All labels but those of islands have a background, which hides the links.
      if (element.closest('[data-wall], [data-flight-label], [data-member-role]') !== null) continue;
      const lines = element.matches('[data-fault-label], [data-client-at], [data-member-value]') ? walls : [...walls, ...links];
      if (lines.some((line) => pointsOf(line).some((at) => distanceFrom(label, at) === 0)))
        problems.push(`a line runs through ${name}`);
      // A card that has no room on its member's side names that member.
      if (element.matches('[data-client-at]') && element.textContent.includes(`→ n${label.owner}`)) continue;
      const from = members.find((member) => member.name === label.owner);
      const way = from === undefined ? [] : pointsOf({ from, to: { x: (left + right) / 2, y: (top + bottom) / 2 } });
      if (walls.some((wall) => way.some((at) => distance(wall, at) < 1))) problems.push(`${name} is behind a wall`);
    }
    // With more members, a phone has links that are too close to others for a pointer.
    for (const link of members.length <= 7 ? links : []) {
      const points = Array.from({ length: 19 }, (_, i) => along(link, (i + 1) / 20));
      // The click targets of links overlap, and a click goes to the nearest line.
      const isClickable = (at: Point) =>
        links.every((other) => other === link || distance(other, at) >= 5) &&
        document.elementFromPoint(at.x, at.y)?.closest('[data-link]') != null;
      if (!points.slice(3, -3).some(isClickable)) problems.push(`link ${link.name} cannot be clicked`);
    }
    const smallestFont = Math.min(
      ...all('text, [data-island-label]').map((text) => Number.parseFloat(getComputedStyle(text).fontSize)),
    );
    if (smallestFont < 12) problems.push(`a text has ${smallestFont} px`);
    return {
      width: box.width,
      height: box.height,
      centres: members.map(({ x, y }) => [Math.round(x - box.x), Math.round(y - box.y)] as const),
      walls: all('[data-wall]').length,
      shadings: shadings.length,
      letters: all('[data-badge="island"]')
        .map((badge) => badge.textContent)
        .join(''),
      smallestFont,
      values: all('[data-member-value]').map((value) => value.textContent),
      clients: Object.fromEntries(
        all('[data-client-at]:not([data-state="idle"])').map((client) => [
          client.getAttribute('data-client-at'),
          client.textContent,
        ]),
      ),
      idleClients: all('[data-client-at][data-state="idle"]').map((client) => client.textContent),
      messages: all('[data-flight-label]').map((label) => label.textContent),
      problems,
    };
  });
}
