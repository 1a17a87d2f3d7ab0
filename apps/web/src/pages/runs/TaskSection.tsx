import { parseUpid, type Upid } from '@steward/pve-format'
import { Link } from '@tanstack/react-router'
import { useClusterId } from '../../cluster/index.ts'
import { formatSize } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { MeterWithPercent, UntrustedText, FoldedSection, UnknownValue } from '../../ui/index.ts'
import { downloadSize, LogView, parseProgress, useTask, useTaskLog } from '../activity/index.ts'

/** The live log of PVE's own task. */
export function TaskSection({ upid, open }: { upid: string; open: boolean }) {
  const parsedUpid = parseUpid(upid)
  return parsedUpid && <Task upid={upid} parsedUpid={parsedUpid} open={open} />
}

function Task({ upid, parsedUpid, open }: { upid: string; parsedUpid: Upid; open: boolean }) {
  const t = useT()
  const cluster = useClusterId()
  const { task, isAway, running, endSeenAt } = useTask(upid, parsedUpid)
  return (
    <FoldedSection
      label={t('run:task')}
      small={t(running ? 'run:taskSmall' : 'run:taskEnded', { node: parsedUpid.node })}
      open={open}
    >
      <div className="grid content-start gap-2">
        {isAway ? (
          <UnknownValue why={t('run:taskAway')} />
        ) : (
          <Log
            of={{ node: parsedUpid.node, upid, running, endSeenAt }}
            fileName={`${task.type}-${parsedUpid.starttime}`}
          />
        )}
        <Link {...paths.task(cluster, upid)} className="link text-xs">
          <UntrustedText text={upid} max={200} mono />
        </Link>
      </div>
    </FoldedSection>
  )
}

function Log({ of, fileName }: { of: Parameters<typeof useTaskLog>[0]; fileName: string }) {
  const t = useT()
  const log = useTaskLog(of)
  const lines = of.running ? log.lines.map((line) => line.t) : []
  const fraction = parseProgress(lines)?.fraction ?? null
  const bytes = downloadSize(lines)
  return (
    <>
      {fraction !== null && <MeterWithPercent fraction={fraction} label={t('run:percent')} />}
      {fraction !== null && bytes !== null && (
        <p className="text-sm text-ink-2">
          {t('run:uploadOf', { sent: formatSize(bytes * fraction), bytes: formatSize(bytes) })}
        </p>
      )}
      <LogView log={log} running={of.running} fileName={fileName} />
    </>
  )
}
