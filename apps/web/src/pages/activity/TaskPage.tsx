import type { TaskRow } from '@steward/contracts'
import { parseUpid, type TaskLogLine, type Upid } from '@steward/pve-format'
import { Link, useParams } from '@tanstack/react-router'
import {
  ErrorNotice,
  type GuestNames,
  nameInTask,
  TaskStateText,
  useClusterId,
  unknownReasonLabel,
} from '../../cluster/index.ts'
import { formatSize } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { ForceStop, StopTask } from '../../runs/index.ts'
import {
  HeadlineClauses,
  Crumbs,
  EmptyState,
  Icon,
  sanitizeInlineName,
  SpiritLevel,
  MeterWithPercent,
  Notice,
  PageHead,
  UntrustedText,
  Section,
  UnknownValue,
} from '../../ui/index.ts'
import { taskGuestId, taskFilterStateOf } from './filter.ts'
import { LogView } from './LogView.tsx'
import { parseProgress } from './progress.ts'
import { TaskDetails } from './TaskDetails.tsx'
import { TaskEnd } from './TaskEnd.tsx'
import { taskTypeLabel } from './TaskLabels.tsx'
import { TaskDuration } from './Times.tsx'
import { useTask } from './use-task.ts'
import { useTaskLog } from './use-task-log.ts'
import { useGuestNames } from './use-task-view.ts'

export function TaskPage() {
  const t = useT()
  const { upid = '' } = useParams({ strict: false })
  const parsedUpid = parseUpid(upid)
  if (!parsedUpid)
    return (
      <>
        <TaskCrumbs />
        <PageHead title={t('activity:noTask')} />
        <EmptyState title={t('activity:noTask')}>{t('activity:noTaskWhy')}</EmptyState>
      </>
    )
  return <OneTask key={upid} upid={upid} parsedUpid={parsedUpid} />
}

function OneTask({ upid, parsedUpid }: { upid: string; parsedUpid: Upid }) {
  const t = useT()
  const names = useGuestNames()
  const { task, isAway, running, endSeenAt, error, again } = useTask(upid, parsedUpid)
  return (
    <>
      <TaskCrumbs task={task} />
      <TaskHead task={task} names={names} />
      <SpiritLevel worst={levelOf(task)} />
      {running && taskGuestId(task) !== null && <ForceStop guest={taskGuestId(task) ?? ''} />}
      {task.unconfirmed && (
        <Notice tone="warn">{t('activity:unconfirmedLead', { node: sanitizeInlineName(task.node) })}</Notice>
      )}
      {error && <ErrorNotice error={error} onAgain={again} />}
      <TaskEnd task={task} name={nameInTask(task, names) ?? task.subject} isAway={isAway} />
      <Section label={t('activity:facts')}>
        <TaskDetails task={task} names={names} />
      </Section>
      {isAway ? (
        <Section label={t('activity:log')}>
          <UnknownValue why={unknownReasonLabel('node-offline', t)} />
        </Section>
      ) : (
        <TaskLogSection task={task} running={running} endSeenAt={endSeenAt} />
      )}
    </>
  )
}

function TaskLogSection({ task, running, endSeenAt }: { task: TaskRow; running: boolean; endSeenAt: number }) {
  const t = useT()
  const log = useTaskLog({ node: task.node, upid: task.id, running, endSeenAt })
  return (
    <>
      {running && <TaskProgress lines={log.lines} />}
      <Section label={t('activity:log')} small={t('activity:logSmall')}>
        <LogView log={log} running={running} fileName={`${task.type}-${task.subject || task.node}-${task.startedAt}`} />
      </Section>
    </>
  )
}

function TaskCrumbs({ task }: { task?: TaskRow }) {
  const t = useT()
  const cluster = useClusterId()
  return (
    <Crumbs label={t('activity:title')}>
      <Link {...paths.activity(cluster)}>{t('activity:title')}</Link>
      {task && (
        <>
          <Icon name="right" size={12} />
          <Link {...paths.node(cluster, task.node)}>
            <UntrustedText text={task.node} max={63} />
          </Link>
        </>
      )}
    </Crumbs>
  )
}

function TaskHead({ task, names }: { task: TaskRow; names: GuestNames }) {
  const t = useT()
  const cluster = useClusterId()
  const guest = taskGuestId(task)
  const name = (guest === null ? null : nameInTask(task, names)) ?? task.subject
  const title =
    name === '' ? taskTypeLabel(task.type, t) : `${taskTypeLabel(task.type, t)}: ${sanitizeInlineName(name)}`
  return (
    <PageHead
      title={title}
      lead={
        <span className="flex flex-wrap items-center gap-x-4 gap-y-1 text-sm">
          <TaskStateText task={task} />
          <span>
            <TaskDuration task={task} />
          </span>
          <span>{t('activity:taskOn', { node: sanitizeInlineName(task.node) })}</span>
          {taskFilterStateOf(task) === 'running' && (
            <StopTask task={{ upid: task.id, user: task.user }} guest={guest} />
          )}
          {guest !== null && (
            <Link {...paths.activity(cluster)} search={{ guest }} className="link">
              {t('activity:openList')}
            </Link>
          )}
        </span>
      }
    >
      <HeadlineClauses text={title} />
    </PageHead>
  )
}

function levelOf(task: TaskRow) {
  const state = taskFilterStateOf(task)
  if (state === 'failed') return 'critical'
  if (state === 'warnings') return 'warn'
  return state === 'unknown' ? 'unknown' : 'fine'
}

/** The progress of a running task. Hidden if the log does not contain it. */
function TaskProgress({ lines }: { lines: readonly TaskLogLine[] }) {
  const t = useT()
  const found = parseProgress(lines.map((line) => line.t))
  if (!found) return null
  const small = found.guest === null ? undefined : t('activity:progressOf', { guest: found.guest })
  return (
    <Section label={t('activity:progress')} small={small}>
      {found.fraction === null ? (
        <p className="text-sm text-ink-2">{t('activity:progressCopied', { size: formatSize(found.copied ?? 0) })}</p>
      ) : (
        <div className="max-w-96 text-sm">
          <MeterWithPercent fraction={found.fraction} label={t('activity:progress')} />
        </div>
      )}
    </Section>
  )
}
