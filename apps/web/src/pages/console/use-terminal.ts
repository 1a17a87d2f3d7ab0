import type { ConsoleReply } from '@steward/contracts'
import type { Terminal } from '@xterm/xterm'
import { useCallback, useEffect, useRef, useState } from 'react'
import { type ApiError, onBackForwardCache, toApiError } from '../../api/index.ts'
import { type ConnectionState, socketAddress } from './connection.ts'
import { withControl } from './keys.ts'
import { openTerminal } from './terminal.ts'
import { connectTermproxy, type DisconnectReason, type Termproxy } from './termproxy.ts'

type Status = { state: ConnectionState; ending?: DisconnectReason; error?: ApiError }

type Options = { isStopped?: boolean; takesFocus?: boolean }

const encoder = new TextEncoder()
/**
 * Resets the modes that the previous program enabled, without clearing the text: mouse reporting off, then a soft
 * reset.
 */
const resetModes = '\u001b[?1000l\u001b[!p'
const leaveFullScreen = '\u001b[?1049l'

/** A terminal in the element, connected to a text console. Its text stays when the connection ends. */
export function useTerminal(
  cluster: string,
  open: () => Promise<ConsoleReply>,
  { isStopped = false, takesFocus = true }: Options,
) {
  const place = useRef<HTMLDivElement>(null)
  const proxy = useRef<Termproxy | null>(null)
  const [terminal, setTerminal] = useState<Terminal | null>(null)
  const [status, setStatus] = useState<Status>({ state: 'connecting' })
  const [holdsControl, setHoldsControl] = useState(false)
  const [round, setRound] = useState(0)

  useEffect(() => {
    if (!place.current) return
    const { terminal: opened, dispose } = openTerminal(place.current)
    opened.onResize(({ cols, rows }) => proxy.current?.resize(cols, rows))
    opened.onBinary((bytes) => proxy.current?.send(Uint8Array.from(bytes, (byte) => byte.codePointAt(0) ?? 0)))
    setTerminal(opened)
    return dispose
  }, [])

  useEffect(() => {
    const input = terminal?.onData((text) => {
      proxy.current?.send(encoder.encode(holdsControl ? withControl(text) : text))
      setHoldsControl(false)
    })
    return () => input?.dispose()
  }, [terminal, holdsControl])

  useEffect(() => {
    if (!terminal) return
    let isOver = false
    const connect = ({ console: id }: ConsoleReply) => {
      if (isOver) return
      proxy.current = connectTermproxy(socketAddress(cluster, id), {
        ready() {
          if (terminal.buffer.active.type === 'alternate') terminal.write(leaveFullScreen)
          if (round > 0) terminal.write(`${resetModes}\r\n`)
          proxy.current?.resize(terminal.cols, terminal.rows)
          if (takesFocus) terminal.focus()
          setStatus({ state: 'connected' })
        },
        output: (data) => terminal.write(data),
        ended: (ending) => setStatus({ state: 'closed', ending }),
      })
    }
    open().then(connect, (failure: unknown) => isOver || setStatus({ state: 'closed', error: toApiError(failure) }))
    return () => {
      isOver = true
      proxy.current?.close()
    }
  }, [terminal, cluster, open, round, takesFocus])

  // termproxy does not always notice that its guest has stopped.
  useEffect(() => {
    if (isStopped && status.state === 'connected') proxy.current?.end()
  }, [isStopped, status.state])

  const again = useCallback(() => {
    setStatus({ state: 'connecting' })
    setRound((before) => before + 1)
  }, [])
  useEffect(() => onBackForwardCache({ left: () => proxy.current?.close(), back: again }), [again])
  return { place, terminal, ...status, again, holdsControl, setHoldsControl }
}
