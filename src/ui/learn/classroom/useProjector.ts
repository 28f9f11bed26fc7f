/** Connects the presenter notes to the projector window. */
import { useCallback, useEffect, useRef, useState } from 'react';
import { openChannel, type PresenterCommand, type ProjectorMessage, type ProjectorState } from './channelProtocol.ts';

export interface ProjectorConnection {
  /** Undefined: the projector has not answered yet. */
  readonly state: ProjectorState | undefined;
  readonly hasEnded: boolean;
  readonly press: (command: PresenterCommand) => void;
}

/** @param name the class's channel name */
export function useProjector(name: string): ProjectorConnection {
  const [projectorState, setState] = useState<ProjectorState>();
  const [hasEnded, setHasEnded] = useState(false);
  const channel = useRef<BroadcastChannel>(undefined);
  const press = useCallback((command: PresenterCommand) => channel.current?.postMessage(command), []);
  useEffect(() => {
    const opened = openChannel(name);
    channel.current = opened;
    opened.addEventListener('message', ({ data }: MessageEvent<ProjectorMessage>) => {
      if (data.type === 'state') setState(data.projectorState);
      else if (data.type === 'ended') setHasEnded(true);
      else press({ type: 'hello' }); // the projector has reloaded
    });
    press({ type: 'hello' });
    const leave = () => press({ type: 'bye' });
    window.addEventListener('pagehide', leave);
    return () => {
      window.removeEventListener('pagehide', leave);
      opened.close();
    };
  }, [name, press]);
  return { state: projectorState, hasEnded, press };
}
