import { type ReactNode, useEffect, useRef, useState } from 'react'
import { FormError } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Button } from '../../ui/index.ts'
import { type ConsoleProps, ConnectionStatus } from './ConnectionStatus.tsx'
import { PasteDialog } from './PasteDialog.tsx'
import { type SpecialKey, useVncScreen } from './use-screen.ts'

/** The graphical console. */
export function ScreenConsole({ cluster, open, isOn }: ConsoleProps) {
  const t = useT()
  const frame = useRef<HTMLDivElement>(null)
  const screen = useVncScreen(cluster, open)
  const [pastes, setPastes] = useState(false)
  return (
    <div className="grid content-start gap-3">
      <div className="flex flex-wrap items-center gap-2">
        <Button onClick={screen.ctrlAltDel}>Ctrl-Alt-Del</Button>
        <Button onClick={() => setPastes(true)}>{t('console:paste')}</Button>
        <Button onClick={() => void frame.current?.requestFullscreen().then(screen.focus)}>{t('console:full')}</Button>
        <ConnectionStatus state={screen.state} isOn={isOn} onAgain={screen.again} />
      </div>
      <FormError error={screen.error} />
      <TouchKeys onType={screen.type} onPress={screen.press} />
      <div
        ref={frame}
        className="h-[max(16rem,calc(100dvh-18rem))] max-sm:h-72 overflow-hidden rounded-md border border-line bg-[#111]"
      >
        <div ref={screen.place} className="size-full" />
      </div>
      {pastes && (
        <PasteDialog
          onClose={() => setPastes(false)}
          onText={(text) => {
            screen.type(text)
            screen.focus()
          }}
        />
      )}
    </div>
  )
}

/** The screen without keyboard and mouse. A closed connection is opened again when `retryKey` changes. */
export function ScreenView({ cluster, open, isOn, retryKey }: ConsoleProps & { retryKey: unknown }) {
  const { place, state, error, again } = useVncScreen(cluster, open, true)
  // A quick restart ends the connection, although the VM is never seen stopped.
  const tried = useRef(retryKey)
  useEffect(() => {
    if (tried.current !== retryKey && state === 'closed' && !error) again()
    tried.current = retryKey
  }, [retryKey, state, error, again])
  return (
    <div className="flex h-full flex-col gap-2">
      {/* noVNC would keep a finger or the wheel from scrolling the page. */}
      <div ref={place} className="pointer-events-none min-h-0 flex-1 overflow-hidden rounded-md bg-[#111]" />
      <FormError error={error} />
      <div className="flex items-center gap-2">
        <ConnectionStatus state={state} isOn={isOn} onAgain={again} />
      </div>
    </div>
  )
}

const touchKeys: readonly { key: SpecialKey; label: string }[] = [
  { key: 'escape', label: 'Esc' },
  { key: 'tab', label: 'Tab' },
  { key: 'backspace', label: '⌫' },
  { key: 'enter', label: '⏎' },
  { key: 'left', label: '←' },
  { key: 'up', label: '↑' },
  { key: 'down', label: '↓' },
  { key: 'right', label: '→' },
]

/** A phone only shows its keyboard for an input field, so this field forwards what is typed to the console. */
function TouchKeys({
  onType,
  onPress,
}: {
  onType: (text: string) => void
  onPress: (key: SpecialKey) => void
}): ReactNode {
  const t = useT()
  return (
    <div className="hidden flex-wrap items-end gap-2 touch:flex *:[button]:min-w-touch">
      <input
        aria-label={t('console:typeHere')}
        placeholder={t('console:typeHere')}
        autoCapitalize="none"
        autoComplete="off"
        autoCorrect="off"
        spellCheck={false}
        className="min-h-touch min-w-0 flex-1 basis-28 rounded-md border border-line-control bg-sheet px-2.5 text-lg"
        value=""
        onChange={(event) => onType(event.target.value)}
        onKeyDown={(event) => {
          if (event.key === 'Enter') onPress('enter')
          if (event.key === 'Backspace') onPress('backspace')
        }}
      />
      {touchKeys.map(({ key, label }) => (
        <Button key={key} onClick={() => onPress(key)}>
          {label}
        </Button>
      ))}
    </div>
  )
}
