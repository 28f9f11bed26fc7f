/** The components that use Base UI, as one lazy-loaded chunk. The first view gets them from `usePopups`. */
export { MenuPopup } from './MenuPopup.tsx';
export { Popover } from './Popover.tsx';
export { Tooltip } from './Tooltip.tsx';
