import type { ConsoleReply } from '@steward/contracts'
import { useBlocker } from '@tanstack/react-router'
import { useCallback, useEffect, useEffectEvent, useId, useRef, useState } from 'react'
import { api } from '../../api/index.ts'
import { FormError, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Button, copyText, cx, Notice, sanitizeInlineName } from '../../ui/index.ts'
import { TerminalKeys, useTerminal } from '../console/index.ts'
import { CommandToCopy } from './CommandToCopy.tsx'
import { useTypedCommand } from './use-typed-command.ts'

type Props = {
  node: string
  command: string
  onRunning: (isRunning: boolean) => void
  onNext: (() => void) | null
  /** For a command that gets a script from Steward, and so only works in the terminal that `open` returns. */
  script?: {
    open: () => Promise<ConsoleReply>
    url: string
    commandElsewhere: string | null
    label: string
    hint: string
  }
}

const barButton = 'tap relative cursor-pointer whitespace-nowrap hover:underline'

/** A node's terminal with a command typed in. Only the user sends it. */
export function CommandTerminal({ node, command, onRunning, onNext, script }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const hintId = useId()
  const frame = useRef<HTMLDivElement>(null)
  const open = useCallback(
    () => api.openConsole({ params: { cluster }, body: { node, mode: 'text' } }),
    [cluster, node],
  )
  const { place, terminal, state, ending, error, again, holdsControl, setHoldsControl } = useTerminal(
    cluster,
    script?.open ?? open,
    {
      takesFocus: false,
    },
  )
  const { phase, send, typeAgain } = useTypedCommand(state === 'connected' ? terminal : null, command)
  useRunningGuard(phase === 'running', onRunning)
  const label = `${t('console:input')}. ${t('console:leaveHint')}`
  useEffect(() => terminal?.textarea?.setAttribute('aria-label', label), [terminal, label])
  const name = sanitizeInlineName(node)
  const copied = script ? script.commandElsewhere : command
  const hint = script && (phase === 'typed' || phase === 'running') ? script.hint : t(`console:phase-${phase}`)
  const neverOpened = error !== undefined || ending === 'refused' || ending === 'unreachable' || ending === 'limit'
  return (
    <>
      <div
        ref={frame}
        role="group"
        aria-label={t('console:shellOf', { name })}
        className={cx(
          'isolate grid-cols-1 grid-rows-[auto_minmax(0,1fr)] overflow-hidden rounded-lg border border-line bg-[#111] focus-within:shadow-focus [&_.xterm-viewport]:bg-transparent!',
          neverOpened ? 'hidden' : 'grid',
          command.length > 40 || command.startsWith('apt') ? 'h-64 max-sm:h-44' : 'h-48 max-sm:h-30',
        )}
      >
        <div className="flex h-8.5 items-center gap-4 border-b border-[#333] px-3.5 text-xs text-[#bbb]">
          <span className="me-auto truncate">{t('console:shellOf', { name })}</span>
          {script && (
            <a href={script.url} target="_blank" rel="noreferrer" className={barButton}>
              {t('console:readScript')}
            </a>
          )}
          {copied !== null && <CopyCommand command={copied} />}
          {document.fullscreenEnabled && (
            <button
              type="button"
              className={cx(barButton, 'max-sm:hidden')}
              onClick={() => void frame.current?.requestFullscreen().then(() => terminal?.focus())}
            >
              {t('console:full')}
            </button>
          )}
        </div>
        <div className="py-2 ps-3.5">
          <div ref={place} dir="ltr" className="size-full font-mono" />
        </div>
        {/* Screen readers cannot read the terminal's rows. */}
        <code className="sr-only">{command}</code>
      </div>
      {phase === 'running' && (
        <TerminalKeys terminal={terminal} holdsControl={holdsControl} onControl={setHoldsControl} />
      )}
      {state === 'closed' ? (
        <Notice tone="warn">
          <p role="alert" className="font-medium">
            {t('console:shellClosed', { name })}
          </p>
          {ending && <p>{t(`console:ended-${ending}`)}</p>}
          <FormError error={error ?? null} />
          <div className="pt-2">
            <Button onClick={again}>{t('console:again')}</Button>
          </div>
        </Notice>
      ) : (
        <div className="flex flex-wrap items-center gap-x-3.5 gap-y-2 max-sm:grid">
          {phase === 'ended' && onNext && (
            <Button variant="primary" onClick={onNext}>
              {t('console:nextCommand')}
            </Button>
          )}
          {phase === 'ended' ? (
            <Button onClick={typeAgain}>{t('console:typeAgain')}</Button>
          ) : (
            <Button
              variant="primary"
              busy={phase === 'running'}
              off={phase === 'typed' ? null : hint}
              offBy={hintId}
              onClick={send}
            >
              {script?.label ?? t('console:run')}
            </Button>
          )}
          <p
            id={hintId}
            role="status"
            className={cx('text-sm text-ink-3', phase === 'typed' && !script && 'touch:hidden')}
          >
            {hint}
          </p>
        </div>
      )}
      {(state === 'closed' || phase === 'unknown' || phase === 'login') && copied !== null && (
        <CommandToCopy node={node} command={copied} />
      )}
    </>
  )
}

/** Keeps the terminal on the page while its command runs, and asks before the user leaves. */
function useRunningGuard(isRunning: boolean, onRunning: Props['onRunning']): void {
  const t = useT()
  const report = useEffectEvent(onRunning)
  useEffect(() => {
    if (!isRunning) return undefined
    report(true)
    return () => report(false)
  }, [isRunning])
  useBlocker({ disabled: !isRunning, shouldBlockFn: () => !window.confirm(t('console:leaveRunning')) })
}

function CopyCommand({ command }: { command: string }) {
  const t = useT()
  const [result, setResult] = useState<'copied' | 'copyNot' | null>(null)
  const copy = () => {
    copyText(command).then(
      () => setResult('copied'),
      () => setResult('copyNot'),
    )
    setTimeout(setResult, 4000, null)
  }
  return (
    <button type="button" className={barButton} aria-live="polite" onClick={copy}>
      {result === null ? t('console:copyCommand') : t(result)}
    </button>
  )
}
