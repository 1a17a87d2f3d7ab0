import type { TaskLogLine } from '@steward/pve-format'
import { memo, useLayoutEffect, useRef, useState } from 'react'
import { ErrorNotice } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Button, CopyButton, cx, Loading, StatusIcon, UntrustedText, saveAs } from '../../ui/index.ts'
import { lineTone } from './progress.ts'
import { logPageLines, type TaskLog } from './use-task-log.ts'

type Props = { log: TaskLog; running: boolean; fileName: string }

export function LogView({ log, running, fileName }: Props) {
  const t = useT()
  const box = useRef<HTMLDivElement>(null)
  const [follows, setFollows] = useState(true)
  const count = log.lines.length
  useLayoutEffect(() => {
    // The log only follows new lines while it is scrolled to its end.
    if (follows && box.current) box.current.scrollTop = box.current.scrollHeight
  }, [count, follows])
  if (log.error && count === 0) return <ErrorNotice error={log.error} onAgain={log.again} />
  if (log.isLoading) return <Loading what={t('activity:readingLog')} />
  const onScroll = () => {
    const at = box.current
    if (at) setFollows(at.scrollHeight - at.scrollTop - at.clientHeight < 24)
  }
  return (
    <div className="grid content-start gap-2">
      {log.before > 0 && (
        <div className="flex flex-wrap items-center gap-2">
          <Button size="small" onClick={log.readBefore}>
            {t('activity:logBefore', { count: logPageLines })}
          </Button>
        </div>
      )}
      {count === 0 ? (
        <p className="text-sm text-ink-2">{t(running ? 'activity:logEmpty' : 'activity:logEmptyDone')}</p>
      ) : (
        <div
          className="max-h-[min(38rem,70vh)] overflow-y-auto overscroll-contain rounded-md bg-sunk py-3 font-mono text-xs leading-[1.7] wrap-anywhere"
          role="log"
          aria-label={t('activity:logLabel')}
          // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a box that scrolls must be reachable by keyboard
          tabIndex={0}
          ref={box}
          onScroll={onScroll}
        >
          {log.lines.map((line) => (
            <Line key={line.n} line={line} />
          ))}
        </div>
      )}
      {log.error && <ErrorNotice error={log.error} onAgain={log.again} />}
      <LogFoot log={log} running={running} fileName={fileName} follows={follows} onFollow={() => setFollows(true)} />
    </div>
  )
}

// With thousands of lines, those off screen are not laid out.
const lineClass =
  'grid grid-cols-[2.25rem_minmax(0,1fr)] gap-2 pe-4 [contain-intrinsic-block-size:auto_1.3rem] [content-visibility:auto] sm:grid-cols-[3.25rem_minmax(0,1fr)] sm:gap-3'
const tones = {
  error: 'bg-critical-wash shadow-[inset_3px_0_0_var(--color-critical-fill)]',
  warning: 'bg-warn-wash shadow-[inset_3px_0_0_var(--color-warn-fill)]',
}

const Line = memo(({ line }: { line: TaskLogLine }) => {
  const tone = lineTone(line.t)
  return (
    <div className={cx(lineClass, tone !== null && tones[tone])}>
      <span className="text-end text-ink-3 tabular-nums select-none">{line.n}</span>
      <UntrustedText text={line.t} max={4000} />
    </div>
  )
})

function LogFoot({ log, running, fileName, follows, onFollow }: Props & { follows: boolean; onFollow: () => void }) {
  const t = useT()
  const text = () => log.lines.map((line) => line.t).join('\n')
  const save = () => saveAs(`${fileName}.txt`, `${text()}\n`)
  return (
    <div className="flex flex-wrap items-center justify-between gap-x-4 gap-y-2">
      <span className="inline-flex items-center gap-1.75 align-middle text-sm text-ink-3">
        {running && <StatusIcon name="busy" />}
        <span>
          {t('activity:logLines', { count: log.total })}
          {running && ` · ${t('activity:logLive')}`}
          {log.before > 0 && ` · ${t('activity:logPartly')}`}
        </span>
      </span>
      {log.lines.length > 0 && (
        <span className="flex flex-wrap items-center gap-2">
          {running && !follows && (
            <Button size="small" icon="down" onClick={onFollow}>
              {t('activity:logToEnd')}
            </Button>
          )}
          <CopyButton text={text()} />
          <Button variant="quiet" size="small" icon="paper" onClick={save}>
            {t('activity:logSave')}
          </Button>
        </span>
      )}
    </div>
  )
}
