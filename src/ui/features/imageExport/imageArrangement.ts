/** Arranges the page for an exported image, from the page's own inputs, in a window of the image's size. Pure. */
import type { IndexRange } from '../../../view/index.ts';
import { expandControls } from '../../../workers/index.ts';
import { type Arrangement, arrange } from '../../core/arrangement/arrange.ts';
import type { Opened } from '../../core/arrangement/opened.ts';
import { requestsOf, type ViewRequest } from '../../core/arrangement/requests.ts';
import type { Box } from '../../regions/stage/geometry/primitives.ts';
import type { FrozenPage } from './freezePage.ts';

export const IMAGE_LAYOUTS = ['stop', 'whole', 'stage', 'log', 'store', 'timeline'] as const;
export type ImageLayout = (typeof IMAGE_LAYOUTS)[number];

/** Each layout's viewport, px, and what it opens. A smaller viewport has larger text, but below 900×460 it would be a phone's. */
export const LAYOUTS: Readonly<Record<ImageLayout, { readonly size: Box; readonly opens?: Partial<Opened> }>> = {
  stop: { size: { width: 1152, height: 648 } },
  // As wide as the laptop that the page is designed for.
  whole: { size: { width: 1376, height: 774 } },
  stage: { size: { width: 1024, height: 576 }, opens: { maximized: 'stage' } },
  log: { size: { width: 1024, height: 576 }, opens: { view: 'log', maximized: 'view', panels: [] } },
  store: { size: { width: 1280, height: 720 }, opens: { view: 'store', panels: [] } },
  timeline: { size: { width: 1024, height: 640 } },
};

/** An image lacks the top bar and the console, so it has the room of a window that is this much higher; px. */
const CONTROLS_HEIGHT = 160;

export function arrangeImage(page: Pick<FrozenPage, 'opened' | 'inputs'>, layout: ImageLayout, logRange?: IndexRange): Arrangement {
  const { size, opens } = LAYOUTS[layout];
  const inputs = { ...page.inputs, width: size.width, height: size.height + CONTROLS_HEIGHT, isPhone: false, isImage: true };
  const requests = requestsOf(inputs).map((request) => withPartsFor(layout, request));
  const image = { key: 'image', opens: { maximized: undefined, focusTarget: undefined, isConsoleOpen: false, ...opens } };
  const arranged = arrange(page.opened, [...requests, image], inputs);
  // The large cells of given logs are sized for the indexes that are shown.
  const givenLength = arranged.givenLength && logRange ? logRange.last - logRange.first + 1 : arranged.givenLength;
  // A task's text stands above the columns.
  return { ...arranged, logRange, givenLength, desktop: { ...arranged.desktop, text: undefined } };
}

/** A stop's log gets the room of its console. An image of the log has it in the column, wherever the activity has it. */
function withPartsFor(layout: ImageLayout, request: ViewRequest): ViewRequest {
  const { picture } = request;
  if (picture?.parts === undefined) return request;
  const parts = expandControls(picture.parts).filter((part) => part !== 'prompt');
  return { ...request, picture: { ...picture, parts: layout === 'log' ? [...parts, 'log', 'prompt'] : parts } };
}
