import type { RunCheck } from '@steward/contracts'
import { parseDisk, parseProperty } from '@steward/pve-format'
import * as z from 'zod'
import { block, defineRunbook, warn } from '../define-runbook.ts'
import { formerLines } from '../put-back/former.ts'
import { say } from '../say.ts'
import { configBook, readChange, type ConfigFacts } from './config.ts'
import { noChange, sameValue, type Change, type Lines } from './config-change.ts'
import { isDrive, rightFor } from './config-keys.ts'
import { isDriveOption } from './drive-line.ts'
import { titleParams, Vmid } from './facts.ts'

const Input = z.object({ vmid: Vmid, ...formerLines(/^[a-z][a-z0-9_-]{0,40}$/) })
type Wanted = z.infer<typeof Input>
type Facts = ConfigFacts & {
  /** Keys that cannot be put back: no run may set them, or the disk is another one now. */
  left: string[]
}

const book = configBook<Wanted>()

/** Gives a guest former settings again, as far as PVE allows it. */
export const guestPutBack = defineRunbook<Wanted, Facts>({
  ...book,
  id: 'guest-put-back',
  rights: [{ privilege: 'VM.Config' }],
  input: Input,
  async read({ vmid, lines }, pve) {
    let left: string[] = []
    const facts = await readChange(
      vmid,
      (_, guest, __, next) => {
        const back = changeBack(lines, next, (key) => rightFor(guest.kind, key) !== null)
        left = back.left
        return back.change
      },
      pve,
    )
    return { ...facts, left }
  },
  title: ({ vmid }, { guest }) => say('put-back.title', titleParams(vmid, guest)),
  checks: ({ lines, replaced }, facts) => [
    ...changedSince(replaced, facts),
    ...leftChecks(facts, Object.keys(lines).length),
    ...book
      .checks({ vmid: facts.guest?.vmid ?? 0, lines, replaced }, facts)
      // Nothing is set already if nothing can be put back.
      .filter(({ id }) => id !== 'same' || facts.left.length < Object.keys(lines).length),
  ],
})

function changedSince(replaced: Lines, { guest, before }: Facts): RunCheck[] {
  const keys = Object.keys(replaced).filter(
    (key) => guest && key in before && !sameValue(key, before[key] ?? null, replaced[key] ?? null),
  )
  return keys.length === 0 ? [] : [warn('since', say('put-back.changed-since', { keys: keys.join(', ') }))]
}

function leftChecks({ guest, left }: Facts, asked: number): RunCheck[] {
  if (!guest || left.length === 0) return []
  const keys = left.join(', ')
  return [
    left.length === asked
      ? block('left', say('put-back.none', { keys }))
      : warn('left', say('put-back.left', { keys })),
  ]
}

/** `now`: the present lines. */
export function changeBack(
  lines: Lines,
  now: Readonly<Record<string, string>>,
  isAllowed: (key: string) => boolean,
): { change: Change; left: string[] } {
  const change = { ...noChange, set: {} as Record<string, string>, remove: [] as string[] }
  const drives: Change['drives'][number][] = []
  const left: string[] = []
  for (const [key, line] of Object.entries(lines)) {
    if (!isAllowed(key)) left.push(key)
    else if (isDrive(key)) {
      const options = optionsBack(line, now[key] ?? null)
      if (options === null) left.push(key)
      else drives.push(...options.map((option) => ({ drive: key, ...option })))
    } else if (line !== null) change.set[key] = line
    else if (key in now) change.remove.push(key)
  }
  return { change: { ...change, drives }, left }
}

/** Only options of the same volume can be put back; null if that is not enough. */
function optionsBack(line: string | null, now: string | null): { option: string; value: string | null }[] | null {
  if (line === null || now === null) return line === now ? [] : null
  if (parseDisk('scsi0', line).volume !== parseDisk('scsi0', now).volume) return null
  const [former, present] = [parseProperty(line).options, parseProperty(now).options]
  const names = new Set([...Object.keys(former), ...Object.keys(present)])
  const differing = [...names].filter((name) => name !== 'size' && former[name] !== present[name])
  const options = differing.map((option) => ({ option, value: former[option] ?? null }))
  return options.every(({ option, value }) => isDriveOption(option, value)) ? options : null
}
