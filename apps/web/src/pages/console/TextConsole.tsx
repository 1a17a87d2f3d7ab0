import { useEffect, useRef, useState } from 'react'
import { FormError } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { TextAreaField, Button, Dialog, Notice } from '../../ui/index.ts'
import { ConnectionStatus, type ConsoleProps } from './ConnectionStatus.tsx'
import { PasteDialog } from './PasteDialog.tsx'
import { copySelection, isMac, terminalTextOf } from './terminal.ts'
import { TerminalKeys } from './TerminalKeys.tsx'
import { useTerminal } from './use-terminal.ts'

type Props = ConsoleProps & { isStopped: boolean; isSerial: boolean }

export function TextConsole({ cluster, open, isOn, isStopped, isSerial }: Props) {
  const t = useT()
  const frame = useRef<HTMLDivElement>(null)
  const { place, terminal, state, ending, error, again, holdsControl, setHoldsControl } = useTerminal(cluster, open, {
    isStopped,
  })
  const [pastes, setPastes] = useState(false)
  const [shownText, setShownText] = useState<string | null>(null)
  const [isCopied, setCopied] = useState(false)
  const label = t('console:input')
  useEffect(() => {
    terminal?.textarea?.setAttribute('aria-label', label)
    terminal?.textarea?.setAttribute('aria-describedby', 'terminal-hint')
  }, [terminal, label])

  const copy = () => {
    if (!terminal) return
    // Fingers and screen readers cannot select in the terminal, so they get its text in a field.
    if (!copySelection(terminal)) return setShownText(terminalTextOf(terminal))
    setCopied(true)
    setTimeout(setCopied, 2000, false)
  }
  const paste = (text: string) => {
    terminal?.paste(text)
    terminal?.focus()
  }
  // Only a secure page may read the clipboard, and only with the user's consent.
  const pasteClipboard = () =>
    window.isSecureContext ? void navigator.clipboard.readText().then(paste, () => setPastes(true)) : setPastes(true)

  return (
    <div className="grid grid-cols-1 content-start gap-3">
      <div className="flex flex-wrap items-center gap-2">
        <Button onClick={copy}>{t(isCopied ? 'console:copied' : 'console:copy')}</Button>
        <Button onClick={pasteClipboard}>{t('console:paste')}</Button>
        {document.fullscreenEnabled && (
          <span className="max-sm:hidden">
            <Button onClick={() => void frame.current?.requestFullscreen().then(() => terminal?.focus())}>
              {t('console:full')}
            </Button>
          </span>
        )}
        <ConnectionStatus state={state} isOn={isOn} onAgain={again} />
      </div>
      <FormError error={error ?? null} />
      {ending && (
        <div role="alert">
          <Notice tone="warn">{t(`console:ended-${ending}`)}</Notice>
        </div>
      )}
      <div
        ref={frame}
        className="isolate h-[max(16rem,calc(100dvh-17rem))] overflow-hidden rounded-md border border-line bg-[#111] p-2 focus-within:shadow-focus touch:h-[max(14rem,calc(100dvh-29rem))] [&_.xterm-viewport]:bg-transparent!"
      >
        <div ref={place} dir="ltr" className="size-full font-mono" />
      </div>
      <TerminalKeys terminal={terminal} holdsControl={holdsControl} onControl={setHoldsControl} />
      <p id="terminal-hint" className="text-sm text-ink-2">
        {isSerial && `${t('console:hintSerial')} `}
        <span className="touch:hidden">{t(isMac ? 'console:hintMac' : 'console:hint')}</span>
      </p>
      {pastes && <PasteDialog onClose={() => setPastes(false)} onText={paste} />}
      {shownText !== null && (
        <Dialog open onClose={() => setShownText(null)} title={t('console:copy')} lead={<p>{t('console:copyWhy')}</p>}>
          <TextAreaField label={t('console:text')} mono readOnly rows={12} value={shownText} ref={scrollToEnd} />
        </Dialog>
      )}
    </div>
  )
}

/** The newest output is at the end. The dialog has its size only in the next frame. */
function scrollToEnd(field: HTMLTextAreaElement | null): void {
  field?.setSelectionRange(field.value.length, field.value.length)
  requestAnimationFrame(() => field?.scrollTo({ top: field.scrollHeight }))
}
