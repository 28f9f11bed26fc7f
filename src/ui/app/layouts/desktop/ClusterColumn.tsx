/** The desktop's left column: the headline, the cluster diagram, and the quick actions. */

import { memo } from 'react';
import { MaximizeButton } from '../../../components/MaximizeButton.tsx';
import { RegionHeading } from '../../../components/outline/RegionHeading.tsx';
import { Toasts } from '../../../components/Toasts.tsx';
import { isListShown } from '../../../core/arrangement/arrange.ts';
import { isStoreColumn } from '../../../core/arrangement/desktopLayout.ts';
import { useArrangement } from '../../../core/hooks.ts';
import { useIsPastMarked } from '../../../core/playhead/useIsPastMarked.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import { Headline } from '../../../regions/headline/Headline.tsx';
import { QuickActions } from '../../../regions/headline/QuickActions.tsx';
import { ReplicatedLog } from '../../../regions/log/ReplicatedLog.tsx';
import { Stage } from '../../../regions/stage/Stage.tsx';
import { Area, StageArea } from '../parts/areas.tsx';
import { useHeadlineParts } from '../parts/texts.tsx';
import styles from './ClusterColumn.module.css';

export const ClusterColumn = memo(function ClusterColumn({ hasHeadline }: { readonly hasHeadline: boolean }) {
  const isStop = useArrangement((shown) => shown.isStop);
  const hasMiniLogs = useArrangement(({ isFreePlay, maximized }) => isFreePlay || maximized === 'stage');
  const hasRevisions = useArrangement(({ desktop }) => isStoreColumn(desktop.column));
  const isLogBelow = useArrangement(({ desktop }) => desktop.isLogBelowStage);
  const actionsForm = useArrangement(({ desktop }) => (desktop.hasTwoActionRows ? 'twoRows' : 'belowStage'));
  const isPastMarked = useIsPastMarked();
  const { hasActions } = useHeadlineParts();
  return (
    <div className={styles.column}>
      {hasHeadline && <HeadlineArea form="box" />}
      <div className={styles.stage} data-maximizable="stage">
        <StageArea>
          <Stage animatesResize={isStop} hasMiniLogs={hasMiniLogs} hasRevisions={hasRevisions} isPastMarked={isPastMarked} />
        </StageArea>
        {isLogBelow && (
          <Area region="log" className={styles.logBelow}>
            <ReplicatedLog form="belowStage" />
          </Area>
        )}
        <MaximizeButton region="stage" isInCorner />
      </div>
      {hasActions && (
        <Area className={styles.actions} data-form={actionsForm}>
          <RegionHeading region="quickActions" />
          <QuickActions form={actionsForm} />
        </Area>
      )}
    </div>
  );
});

/** The headline and the toast, above the cluster or in the task's column. A maximized region leaves only the toast. */
export function HeadlineArea({ form }: { readonly form: 'box' | 'column' }) {
  const parts = useHeadlineParts();
  const isCovered = useArrangement(({ desktop }) => desktop.grid === 'maximized');
  const hasList = useArrangement(isListShown);
  const sentences = isCovered ? 'none' : parts.sentences;
  const hasActions = parts.hasActions && !isCovered;
  const hasSentences = useDrawn().headline && sentences !== 'none';
  return (
    <Area
      className={styles.headline}
      data-form={form}
      data-is-fixed={(form === 'box' && hasSentences) || undefined}
      data-has-actions={hasActions || undefined}
    >
      <Headline form={form} sentences={sentences} hasActions={hasActions} hasList={hasList} />
      {parts.hasToast && <Toasts className={styles.toast} hasUndo={hasActions} />}
    </Area>
  );
}
