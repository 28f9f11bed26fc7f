/** Draws a line from a lesson's text to the member, panel or region that it refers to. */
import { type RefObject, useEffect, useRef } from 'react';
import { createPortal } from 'react-dom';
import type { Mark } from '../../../workers/index.ts';
import { useApp } from '../../core/appContext.tsx';
import { isPanel } from '../../core/stores/panels.ts';
import type { Rect } from '../../regions/stage/geometry/primitives.ts';
import { routePointer } from './routePointer.ts';
import styles from './StepContent.module.css';

type Topic = NonNullable<Mark['of']>;

interface PointerProps {
  readonly text: RefObject<HTMLElement | null>;
  readonly topic: Topic;
}

/** Redraw after this long, when layout transitions have finished, ms. */
const SETTLE_MS = 400;

export function PointerLine({ text, topic }: PointerProps) {
  const { panels } = useApp();
  const path = useRef<SVGPathElement>(null);
  const end = useRef<SVGCircleElement>(null);
  useEffect(() => {
    // Open the panel that the text refers to, without moving the focus.
    const { open } = panels.getState();
    if (isPanel(topic) && !open.includes(topic)) panels.setState({ open: [...open, topic].slice(-2) });
  }, [topic, panels]);
  useEffect(() => {
    const draw = () => {
      const route = text.current === null ? [] : routeTo(text.current, topic);
      const last = route.at(-1);
      path.current?.setAttribute(
        'd',
        route.map(({ x, y }, i) => `${i === 0 ? 'M' : 'L'}${Math.round(x)} ${Math.round(y)}`).join(''),
      );
      end.current?.setAttribute('cx', String(Math.round(last?.x ?? -10)));
      end.current?.setAttribute('cy', String(Math.round(last?.y ?? -10)));
    };
    draw();
    const timer = setTimeout(draw, SETTLE_MS);
    const observer = new ResizeObserver(draw);
    for (const region of document.querySelectorAll('[data-region="stage"], [data-region="statement"], [data-region="log"]'))
      observer.observe(region);
    window.addEventListener('resize', draw);
    window.addEventListener('scroll', draw, true);
    return () => {
      clearTimeout(timer);
      observer.disconnect();
      window.removeEventListener('resize', draw);
      window.removeEventListener('scroll', draw, true);
    };
  }, [text, topic]);
  return createPortal(
    <svg className={styles.pointer} aria-hidden="true" data-topic={topic}>
      <path ref={path} />
      <circle ref={end} r={3.5} />
    </svg>,
    document.body,
  );
}

function routeTo(text: HTMLElement, topic: Topic) {
  const target = targetOf(topic);
  const region = text.closest('[data-region="statement"]');
  if (target === undefined || region === null) return [];
  const { right, top } = region.getBoundingClientRect();
  const others = document.querySelectorAll('[data-stage-member], [data-cluster-action], [data-answer], [data-call-note]');
  const obstacles = [...others].filter((other) => !other.contains(target) && other !== target).map(rectOf);
  return routePointer({ from: textBounds(text), to: rectOf(target), right, top, obstacles });
}

/** Undefined: the target is not on screen, or it is the whole stage. */
function targetOf(topic: Topic): Element | undefined {
  const isMember = /^n\d$/.test(topic);
  const selector = isMember
    ? `[data-stage-member="${topic.slice(1)}"] circle`
    : topic === 'console'
      ? '[data-region="prompt"]'
      : isPanel(topic)
        ? `[data-panel="${topic}"]`
        : `[data-region="${topic}"]`;
  return topic === 'stage' ? undefined : (document.querySelector(selector) ?? undefined);
}

/** The bounds of the text itself, which may be narrower than its element. */
function textBounds(text: HTMLElement): Rect {
  const range = document.createRange();
  range.selectNodeContents(text);
  return rectOf(range);
}

function rectOf(node: Element | Range): Rect {
  const { x, y, width, height } = node.getBoundingClientRect();
  return { x, y, width, height };
}
