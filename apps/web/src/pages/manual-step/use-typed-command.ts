import type { Terminal } from '@xterm/xterm'
import { useEffect, useRef, useState } from 'react'
import { type Phase, phaseAfterInput, phaseAfterOutput } from './prompt.ts'

/** Output arrives in pieces, and one of them may happen to end like a prompt. */
const quietMs = 200

type TypedCommand = { phase: Phase; send: () => void; typeAgain: () => void }

/** Types a command at the first empty prompt of root, without sending it. `terminal` is null while not connected. */
export function useTypedCommand(terminal: Terminal | null, command: string): TypedCommand {
  const [phase, setPhase] = useState<Phase>('waiting')
  const restart = useRef(() => {})

  useEffect(() => {
    if (!terminal) return undefined
    let current: Phase = 'waiting'
    let timer: ReturnType<typeof setTimeout> | undefined
    const enter = (next: Phase) => {
      current = next
      setPhase(next)
    }
    const readPrompt = () => {
      const next = phaseAfterOutput(current, lineBeforeCursor(terminal), command)
      if (next === current) return
      enter(next)
      if (next === 'typed') terminal.input(command)
      if ((next === 'typed' || next === 'login') && mayTakeFocus()) terminal.focus()
    }
    const awaitQuiet = () => {
      clearTimeout(timer)
      timer = setTimeout(readPrompt, quietMs)
    }
    const output = terminal.onWriteParsed(awaitQuiet)
    const input = terminal.onData((text) => {
      // Until the node echoes these keys, the screen does not show the true line.
      clearTimeout(timer)
      enter(phaseAfterInput(current, text))
    })
    restart.current = () => {
      enter('waiting')
      awaitQuiet()
    }
    awaitQuiet()
    return () => {
      clearTimeout(timer)
      output.dispose()
      input.dispose()
      setPhase('waiting')
    }
  }, [terminal, command])

  return { phase, send: () => terminal?.input('\r'), typeAgain: () => restart.current() }
}

/** Empty in a full-screen program, where a comment in an editor would look like a prompt. */
function lineBeforeCursor({ buffer: { active } }: Terminal): string {
  if (active.type === 'alternate') return ''
  return active.getLine(active.baseY + active.cursorY)?.translateToString(false, 0, active.cursorX) ?? ''
}

/** An Enter that is meant for another control must not send the command, and a phone's keyboard would cover it. */
const mayTakeFocus = (): boolean =>
  (document.activeElement?.matches('body, h1') ?? true) && !matchMedia('(pointer: coarse)').matches
