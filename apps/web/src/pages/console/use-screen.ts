import Rfb from '@novnc/novnc'
import type { ConsoleReply } from '@steward/contracts'
import { useCallback, useEffect, useRef, useState } from 'react'
import { type ApiError, onBackForwardCache, toApiError } from '../../api/index.ts'
import { type ConnectionState, socketAddress } from './connection.ts'

/** X11 keysyms, as the VNC protocol uses them. */
const keys = {
  enter: 0xff0d,
  backspace: 0xff08,
  escape: 0xff1b,
  tab: 0xff09,
  left: 0xff51,
  up: 0xff52,
  right: 0xff53,
  down: 0xff54,
} as const
export type SpecialKey = keyof typeof keys

/** Connects a noVNC screen to the element, and reports the connection state. */
export function useVncScreen(cluster: string, open: () => Promise<ConsoleReply>, isViewOnly = false) {
  const place = useRef<HTMLDivElement>(null)
  const screen = useRef<Rfb | null>(null)
  const [state, setState] = useState<ConnectionState>('connecting')
  const [error, setError] = useState<ApiError | null>(null)
  const [round, setRound] = useState(0)

  /** Disconnect only once: noVNC logs an error the second time. */
  const leave = useCallback(() => {
    screen.current?.disconnect()
    screen.current = null
  }, [])

  useEffect(() => {
    const target = place.current
    if (!target) return
    let isOver = false
    let shown: Rfb | null = null
    const connect = async () => {
      try {
        const { console: id, password } = await open()
        if (isOver) return
        const address = socketAddress(cluster, id)
        shown = new Rfb(target, address, { credentials: { username: '', password, target: '' }, shared: true })
        shown.scaleViewport = true
        shown.viewOnly = isViewOnly
        shown.focusOnClick = !isViewOnly
        shown.background = 'transparent'
        shown.addEventListener('connect', () => {
          setState('connected')
          if (!isViewOnly) shown?.focus()
        })
        shown.addEventListener('disconnect', () => {
          if (isOver) return
          screen.current = null
          setState('closed')
        })
        screen.current = shown
      } catch (failure) {
        if (isOver) return
        setError(toApiError(failure))
        setState('closed')
      }
    }
    void connect()
    return () => {
      isOver = true
      leave()
    }
  }, [cluster, open, round, leave, isViewOnly])

  const again = useCallback(() => {
    setError(null)
    setState('connecting')
    setRound((before) => before + 1)
  }, [])
  useEffect(() => onBackForwardCache({ left: leave, back: again }), [leave, again])
  const type = (text: string) => {
    for (const sign of text.replaceAll('\r\n', '\n')) {
      const code = sign.codePointAt(0) ?? 0
      // Latin-1 characters are their own keysym; all others use the Unicode range (X11's keysymdef.h).
      screen.current?.sendKey(sign === '\n' ? keys.enter : code < 0x100 ? code : 0x1000000 + code, null)
    }
  }
  return {
    place,
    state,
    error,
    again,
    type,
    press: (key: SpecialKey) => screen.current?.sendKey(keys[key], null),
    ctrlAltDel: () => screen.current?.sendCtrlAltDel(),
    focus: () => screen.current?.focus(),
  }
}
