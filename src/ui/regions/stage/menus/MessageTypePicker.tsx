/** A card for choosing a type of message and a direction of a link, and whether to drop or hold those messages. */

import { useEffect, useRef, useState } from 'react';
import { memberName } from '../../../../base/index.ts';
import { type LinkMessageType, RAFT_MESSAGE_TYPES } from '../../../../view/index.ts';
import type { Fault, Links } from '../../../../workers/index.ts';
import { Button } from '../../../components/Button.tsx';
import { useMessages } from '../../../core/appContext.tsx';
import { bothWays } from '../../../core/run/linkLists.ts';
import styles from './MemberPicker.module.css';

interface MessageTypePickerProps {
  /** The direction that is chosen initially. */
  readonly ends: readonly [number, number];
  readonly onChoose: (fault: Fault) => void;
}

export function MessageTypePicker({ ends: [a, b], onChoose }: MessageTypePickerProps) {
  const texts = useMessages().stage.messageFaults;
  const [message, setMessage] = useState<LinkMessageType>('MsgApp');
  const [direction, setDirection] = useState(0);
  const first = useRef<HTMLSelectElement>(null);
  useEffect(() => first.current?.focus(), []); // the menu item that had the focus is gone
  const directions: readonly (readonly [string, Links])[] = [
    [`${memberName(a)} → ${memberName(b)}`, [[a, b]]],
    [`${memberName(b)} → ${memberName(a)}`, [[b, a]]],
    [texts.bothWays, bothWays([[a, b]])],
  ];
  const links = directions[direction]?.[1] ?? [];
  const faults = [
    { type: 'dropNext', links, message },
    { type: 'drop', links, message },
    { type: 'hold', links, message },
  ] as const;
  return (
    <div className={styles.choice}>
      <label className={styles.field}>
        {texts.type}
        <select
          ref={first}
          value={message}
          onChange={({ target }) => setMessage(RAFT_MESSAGE_TYPES[target.selectedIndex] ?? message)}
        >
          {RAFT_MESSAGE_TYPES.map((type) => (
            <option key={type} value={type}>
              {PAPER_NAMES[type] === undefined ? type : `${type} (${PAPER_NAMES[type]})`}
            </option>
          ))}
        </select>
      </label>
      <label className={styles.field}>
        {texts.direction}
        <select value={direction} onChange={({ target }) => setDirection(target.selectedIndex)}>
          {directions.map(([text], i) => (
            <option key={text} value={i}>
              {text}
            </option>
          ))}
        </select>
      </label>
      <div className={styles.marks}>
        {faults.map((fault) => (
          <Button key={fault.type} data-cluster-action={fault.type} onClick={() => onChoose(fault)}>
            {texts[fault.type]}
          </Button>
        ))}
      </div>
    </div>
  );
}

const PAPER_NAMES: Partial<Record<LinkMessageType, string>> = {
  MsgApp: 'AppendEntries',
  MsgVote: 'RequestVote',
  MsgSnap: 'InstallSnapshot',
};
