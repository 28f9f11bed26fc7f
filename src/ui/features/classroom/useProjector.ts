/** Connects the presenter notes to the projector window. */
import { useCallback, useEffect, useRef, useState } from 'react';
import { openChannel, type Pressed, type Said, type Told } from './channelProtocol.ts';

export interface SeenHall {
  /** Undefined: the projector has not answered yet. */
  readonly told: Told | undefined;
  readonly isOver: boolean;
  readonly press: (command: Pressed) => void;
}

/** @param name the class's channel name */
export function useHall(name: string): SeenHall {
  const [told, setState] = useState<Told>();
  const [isOver, setOver] = useState(false);
  const channel = useRef<BroadcastChannel>(undefined);
  const press = useCallback((command: Pressed) => channel.current?.postMessage(command), []);
  useEffect(() => {
    const opened = openChannel(name);
    channel.current = opened;
    opened.addEventListener('message', ({ data }: MessageEvent<Said>) => {
      if (data.type === 'told') setState(data.told);
      else if (data.type === 'over') setOver(true);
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
  return { told, isOver, press };
}
