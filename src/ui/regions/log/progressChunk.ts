/** The log's progress markers and their caption, lazy-loaded as one chunk. */
export { ProgressCaption } from './ProgressCaption.tsx';
export { ProgressMarkers } from './ProgressMarkers.tsx';
