import { FitAddon } from '@xterm/addon-fit'
import { Terminal } from '@xterm/xterm'
import '@xterm/xterm/css/xterm.css'
import { execCopyCommand } from '../../ui/index.ts'
import { shortcutOf } from './keys.ts'
import { openWithStrictStyles } from './strict-styles.ts'

export const isMac = /Mac|iPhone|iPad/.test(navigator.userAgent)

/** Draws a terminal that fills the element. It is dark in both themes, as programs expect. */
export function openTerminal(parent: HTMLElement): { terminal: Terminal; dispose: () => void } {
  const terminal = new Terminal({
    fontFamily: getComputedStyle(parent).fontFamily,
    fontSize: parent.clientWidth < 500 ? 12 : 14,
    // With less, rows cut off the underscores of DejaVu Sans Mono.
    lineHeight: 1.15,
    scrollback: 5000,
    minimumContrastRatio: 4.5,
    theme: { background: '#111111', foreground: '#e6e6e6' },
  })
  const fit = new FitAddon()
  terminal.loadAddon(fit)
  const removeStyles = openWithStrictStyles(terminal, parent)
  fit.fit()
  const size = new ResizeObserver(() => fit.fit())
  size.observe(parent)
  terminal.attachCustomKeyEventHandler((event) => {
    const shortcut = shortcutOf(event, { hasSelection: terminal.hasSelection(), isMac })
    if (shortcut === 'copy' && event.type === 'keydown') {
      event.preventDefault()
      copySelection(terminal)
    }
    return shortcut === null
  })
  const dispose = () => {
    size.disconnect()
    terminal.dispose()
    removeStyles()
  }
  return { terminal, dispose }
}

/** Clears the selection afterwards, so that the next Ctrl+C interrupts the program. False if nothing was copied. */
export function copySelection(terminal: Terminal): boolean {
  if (!terminal.hasSelection()) return false
  terminal.focus()
  const isCopied = execCopyCommand()
  if (isCopied) terminal.clearSelection()
  return isCopied
}

/** All text with the scrollback. Lines that the terminal wrapped are joined again. */
export function terminalTextOf({ buffer: { active } }: Terminal): string {
  let text = ''
  for (let row = 0; row < active.length; row += 1) {
    const continues = active.getLine(row + 1)?.isWrapped ?? false
    text += `${active.getLine(row)?.translateToString(!continues) ?? ''}${continues ? '' : '\n'}`
  }
  return text.trimEnd()
}
