/** The fields of the selected bar under etcd's names, commands for its key, and a button to the log entry that wrote it. */

import { useContext, useEffect } from 'react';
import { type Bytes, deepEqual } from '../../../../base/index.ts';
import { commandsForKey } from '../../../../console/index.ts';
import { entryOfRevision } from '../../../../view/index.ts';
import { Button, CloseButton } from '../../../components/Button.tsx';
import { FillPromptContext, ProposedCommand } from '../../../components/proposal/ProposedCommand.tsx';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { formatSize } from '../../../core/format/formatSize.ts';
import { useArrangement, useFrame, usePageState, useSelection } from '../../../core/hooks.ts';
import { useHistoryQuery } from '../../../core/playhead/useHistoryQuery.ts';
import { useHasInspector } from '../../../core/selection/inspectorContext.ts';
import { showEntryInLog } from '../../../core/selection/storeNavigation.ts';
import { LeaseClient } from './LeaseClient.tsx';
import { useStoreQueryKey } from './revisionHooks.ts';
import styles from './SelectedVersion.module.css';

export function SelectedVersion({ member }: { readonly member: number }) {
  const bar = useArrangement((shown) => shown.selectedBar);
  const selected = useSelection(({ selected }) => (selected?.type === 'revision' ? selected.revision : undefined));
  const revision = bar?.modRevision ?? selected;
  return revision !== undefined && <VersionFields member={member} revision={revision} storeKey={bar?.key} />;
}

interface VersionFieldsProps {
  readonly member: number;
  readonly revision: number;
  /** Undefined: only the revision is selected, so this selects its first bar. */
  readonly storeKey: Bytes | undefined;
}

/** Renders nothing while the member's store lacks the version. */
function VersionFields({ member, revision, storeKey }: VersionFieldsProps) {
  const messages = useMessages();
  const { version: text, keys } = messages.storeDetails;
  const { dispatch } = useApp().arrangement;
  const found = useHistoryQuery(JSON.stringify([useStoreQueryKey(member), revision, storeKey]), (run, time) =>
    run.query('keyVersion', time, member, revision, storeKey),
  );
  useEffect(() => {
    if (storeKey === undefined && found?.modRevision === revision)
      dispatch({ type: 'selectBar', bar: { key: found.bytes, modRevision: revision } });
  }, [found, revision, storeKey, dispatch]);
  if (found === undefined) return undefined;
  const isDeleted = found.version === 0;
  const fields = [
    [keys.columns.created, found.createRevision],
    [keys.columns.modified, found.modRevision],
    [keys.columns.version, found.version],
    [keys.columns.lease, found.lease || text.noLease],
  ] as const;
  return (
    <section className={styles.version} aria-label={text.title}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a long key or value scrolls, also by keyboard */}
      <p className={styles.pair} tabIndex={0}>
        <code translate="no">{isDeleted ? found.key : `${found.key} = ${found.value || '""'}`}</code>
        {isDeleted && ` ${text.deleted(found.modRevision)}`}
        {found.fullSize !== undefined && text.truncated(formatSize(found.fullSize))}
      </p>
      {!isDeleted && (
        <dl className={styles.fields} translate="no">
          {fields.map(([name, value]) => (
            <div key={name}>
              <dt>{name}</dt>{' '}
              <dd>
                {name === keys.columns.lease && <LeaseClient id={found.lease} />}
                {value}
              </dd>
            </div>
          ))}
        </dl>
      )}
      <KeyCommands storeKey={found.bytes} />
      <EntryButton revision={found.modRevision} />
      <CloseButton
        label={messages.panels.close(text.title)}
        onClick={() => {
          dispatch({ type: 'selectBar', bar: undefined });
          dispatch({ type: 'set', focusTarget: 'bar' });
        }}
      />
    </section>
  );
}

function KeyCommands({ storeKey }: { readonly storeKey: Bytes }) {
  const text = useMessages().storeDetails.version;
  const hasPrompt = useContext(FillPromptContext) !== undefined;
  const canWrite = usePageState(({ challengeActions }) => challengeActions?.allowed.includes('write') ?? true);
  const commands = commandsForKey(storeKey).filter(({ name }) => canWrite || name === 'get' || name === 'watch');
  if (!hasPrompt || commands.length === 0) return undefined;
  return (
    <div className={styles.commands} role="toolbar" aria-label={text.commands}>
      {commands.map(({ name, line }, at) => (
        <ProposedCommand key={name} line={line} label={name} isTabStop={at === 0} />
      ))}
    </div>
  );
}

function EntryButton({ revision }: { readonly revision: number }) {
  const text = useMessages().storeDetails.version;
  const app = useApp();
  const isFullPage = useHasInspector();
  const entry = useFrame((frame) => entryOfRevision(frame, revision), deepEqual);
  if (entry === undefined || !isFullPage) return undefined;
  return (
    <Button title={text.toEntryTitle} onClick={() => showEntryInLog(app, entry)}>
      {text.toEntry(entry.index)}
    </Button>
  );
}
