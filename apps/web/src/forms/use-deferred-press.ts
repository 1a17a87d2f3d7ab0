import { useIsFetching } from '@tanstack/react-query'
import { useEffect, useRef, useState } from 'react'

/** Defers a button press until pending replies from a node, which may still fill in fields, have arrived. */
export function useDeferredPress(go: () => Promise<void> | void): { press: () => void; waits: boolean } {
  const asks =
    useIsFetching({ queryKey: ['pve'], type: 'active', predicate: ({ state }) => state.data === undefined }) > 0
  const [pressed, setPressed] = useState(false)
  const latest = useRef(go)
  latest.current = go
  useEffect(() => {
    if (!pressed || asks) return
    setPressed(false)
    void latest.current()
  }, [pressed, asks])
  return { press: () => (asks ? setPressed(true) : void go()), waits: pressed }
}
