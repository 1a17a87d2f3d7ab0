import type { RunbookId } from '@steward/contracts'
import { type ComponentType, lazy } from 'react'

type FormPage = ComponentType<{ vmids: readonly string[] }>

/** The runbooks whose form is not made from their input. */
export const formPages: ReadonlyMap<string, FormPage> = new Map<RunbookId, FormPage>([
  ['guests-wanted', lazy(async () => ({ default: (await import('../YamlForm.tsx')).YamlForm }))],
])
