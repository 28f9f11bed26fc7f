/** Checks on the rendered stage, by geometry and hit tests: the cluster is a ring, and each of its links can be clicked. */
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
  readonly problems: readonly string[];
}

/** Waits until the stage has adapted to its box, and then inspects it. */
export function inspectRing(page: Page): Promise<RingReport> {
  return page.evaluate(async () => {
    const find = () => document.querySelector<HTMLElement>('[data-region="stage"]');
    const sizeOf = (element: Element | null | undefined) => `${element?.clientWidth} ${element?.clientHeight}`;
    for (let stable = 0; stable < 2; ) {
      await new Promise(requestAnimationFrame);
      stable = find() !== null && sizeOf(find()) === sizeOf(find()?.querySelector('svg')) ? stable + 1 : 0;
    }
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
      const [dx, dy] = [line.to.x - line.from.x, line.to.y - line.from.y];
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
    const walls = all<SVGPathElement>('[data-wall] > path').map(endsOf);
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
      for (const shading of shadings) {
        const isOwn = shading.getAttribute('data-shading')?.split(' ').includes(name);
        const shaded = rim.filter((at) => shading.isPointInFill(new DOMPoint(at.x - box.x, at.y - box.y)));
        if (shaded.length !== (isOwn ? rim.length : 0)) problems.push(`n${name} is shaded wrongly`);
      }
    }
    const labels = all('[data-member-label], [data-caption]').map((label) => label.getBoundingClientRect());
    for (const link of links) {
      const points = Array.from({ length: 19 }, (_, i) => along(link, (i + 1) / 20));
      // The click targets of links overlap, and a click goes to the nearest line.
      const isClickable = (at: Point) =>
        links.every((other) => other === link || distance(other, at) >= 5) &&
        document.elementFromPoint(at.x, at.y)?.closest('[data-link]') != null;
      if (!points.slice(3, -3).some(isClickable)) problems.push(`link ${link.name} cannot be clicked`);
      if (points.some(({ x, y }) => labels.some(({ left, right, top, bottom }) => x > left && x < right && y > top && y < bottom)))
        problems.push(`link ${link.name} runs over a member's label`);
    }
    for (const text of all('text'))
      if (Number.parseFloat(getComputedStyle(text).fontSize) < 12) problems.push(`"${text.textContent}" is smaller than 12 px`);
    return {
      width: box.width,
      height: box.height,
      centres: members.map(({ x, y }) => [Math.round(x - box.x), Math.round(y - box.y)] as const),
      walls: walls.length,
      shadings: shadings.length,
      letters: all('[data-badge="island"]')
        .map((badge) => badge.textContent)
        .join(''),
      problems,
    };
  });
}
