import type { Terminal } from '@xterm/xterm'
import { useT } from '../../messages/index.ts'
import { cx } from '../../ui/index.ts'
import { type CursorKey, cursorSequence } from './keys.ts'

type Props = { terminal: Terminal | null; holdsControl: boolean; onControl: (holds: boolean) => void }
type Key = { label: string; name?: string; isHeld?: boolean; press: () => void }

/** The keys that a phone's keyboard lacks or hides. Ctrl applies to the next key. */
export function TerminalKeys({ terminal, holdsControl, onControl }: Props) {
  const t = useT()
  const plain = (label: string, text = label): Key => ({ label, press: () => terminal?.input(text) })
  const cursor = (key: CursorKey, label: string = key): Key => ({
    label,
    press: () => terminal?.input(cursorSequence(key, terminal.modes.applicationCursorKeysMode)),
  })
  const arrow = (key: 'up' | 'down' | 'left' | 'right', label: string): Key => ({
    ...cursor(key, label),
    name: t(`console:key-${key}`),
  })
  const keys: Key[] = [
    plain('Esc', '\u001b'),
    plain('|'),
    plain('/'),
    plain('-'),
    cursor('Home'),
    arrow('up', '↑'),
    cursor('End'),
    plain('Tab', '\t'),
    { label: 'Ctrl', isHeld: holdsControl, press: () => onControl(!holdsControl) },
    plain('^C', '\u0003'),
    plain('~'),
    arrow('left', '←'),
    arrow('down', '↓'),
    arrow('right', '→'),
  ]
  return (
    <div role="group" aria-label={t('console:keys')} className="hidden grid-cols-7 gap-1 touch:grid md:grid-cols-14">
      {keys.map(({ label, name, isHeld, press }) => (
        <button
          key={label}
          type="button"
          aria-label={name}
          aria-pressed={isHeld}
          className={cx(
            'min-h-touch cursor-pointer rounded-md border border-line-control font-mono text-sm',
            isHeld ? 'bg-ink text-on-ink' : 'bg-sheet text-ink active:bg-hover',
          )}
          // The phone's keyboard would close if the terminal lost the focus.
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => {
            press()
            terminal?.focus()
          }}
        >
          {label}
        </button>
      ))}
    </div>
  )
}
