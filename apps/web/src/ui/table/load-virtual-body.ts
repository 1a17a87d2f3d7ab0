import { lazy } from 'react'
import type { VirtualBody } from './VirtualBody.tsx'

let loaded: typeof VirtualBody | undefined

/** Call this while the rows of a long table are loading. Otherwise they are rendered twice, first as the fallback. */
export async function loadVirtualBody(): Promise<typeof VirtualBody> {
  loaded ??= (await import('./VirtualBody.tsx')).VirtualBody
  return loaded
}

const LazyVirtualBody = lazy(async () => ({ default: await loadVirtualBody() }))

/** A lazy component suspends once even if its module has arrived. */
export const currentVirtualBody = () => loaded ?? LazyVirtualBody
