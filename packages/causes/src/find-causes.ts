import { capturedValues } from './captured-values.ts'
import { catalogue } from './catalogue/index.ts'
import type { Context, Knowledge } from './context.ts'
import type { CauseDefinition, Failure } from './define-cause.ts'
import { failedParts } from './log/failed-parts.ts'
import { operationOf } from './log/operation.ts'
import type { LogLine } from './log/read-log.ts'
import { unwrappedReadings } from './log/unwrap.ts'
import { indexPatterns } from './pattern-index.ts'

export { keyLines } from './log/key-lines.ts'

export type FoundCause = { definition: CauseDefinition; context: Context; evidence: string }
type Match = { definition: CauseDefinition; line: LogLine; match: RegExpExecArray }

/** Later lines may still be accepted by `refine`, but a flood of them must stay cheap. */
const maxMatchesPerCause = 20

// Versions of PVE, and the clients that relay its messages, differ in their capitals.
const candidatesFor = indexPatterns(
  catalogue.flatMap((definition) =>
    [definition.match].flat().map((pattern) => ({ definition, pattern: new RegExp(pattern, 'i') })),
  ),
)

const levelOf = ({ rank }: CauseDefinition): number => [undefined, 'symptom', 'inconclusive'].indexOf(rank)

/** In a journal, other programs complain all day about connections and permissions. */
const pvePrograms = /^(?:pve|proxmox|qm|pct|vzdump|lxc|QEMU|kvm|apt)/

function mayProve({ program, isWarning }: LogLine, { programs, inWarnings, rank }: CauseDefinition): boolean {
  if (programs) return program === null || programs.includes(program)
  if (rank && program !== null && !pvePrograms.test(program)) return false
  return program !== 'kernel' && (!isWarning || inWarnings === true)
}

function matchLines(lines: readonly LogLine[]): Match[] {
  const counts = new Map<CauseDefinition, number>()
  const matches: Match[] = []
  for (const line of lines)
    for (const { definition, pattern } of candidatesFor(line.text)) {
      const count = counts.get(definition) ?? 0
      const match = count < maxMatchesPerCause && mayProve(line, definition) ? pattern.exec(line.text) : null
      if (!match || match.index >= line.ownLength) continue
      counts.set(definition, count + 1)
      matches.push({ definition, line, match })
    }
  return matches
}

/** Searches the log once for each pattern. */
function searchIn(lines: readonly LogLine[]): (pattern: RegExp) => RegExpExecArray | null {
  const results = new Map<RegExp, RegExpExecArray | null>()
  return (pattern) => {
    if (!results.has(pattern)) {
      const line = lines.find(({ text }) => pattern.test(text))
      results.set(pattern, line ? pattern.exec(line.text) : null)
    }
    return results.get(pattern) ?? null
  }
}

/** The task went on after such a line, so an error is likelier to have ended it. */
const isTaskWarning = ({ line, definition }: Match): boolean => line.isWarning && !definition.programs

function causesOfPart(lines: readonly LogLine[], type: Failure['type'], known: Knowledge): FoundCause[] {
  const matches = matchLines(lines).toSorted((a, b) => Number(isTaskWarning(a)) - Number(isTaskWarning(b)))
  const operation = matches.some(({ definition }) => definition.during) ? operationOf(type, lines) : null
  const search = searchIn(lines)
  const found = matches.flatMap(({ definition, line, match }): FoundCause[] => {
    const { during, requires, unless } = definition
    if (during && !during.some((other) => other === operation)) return []
    if ((requires && !search(requires)) || (unless && search(unless))) return []
    const values = { ...(requires && capturedValues(search(requires))), ...capturedValues(match) }
    const more = definition.refine ? definition.refine({ ...known, values }) : {}
    return more ? [{ definition, evidence: line.raw, context: { ...known, values: { ...values, ...more } } }] : []
  })
  const overriding = matches.find(({ definition, line }) => definition.overridesAll && !line.isWarning)
  const sole = found.find(({ definition }) => definition === overriding?.definition)
  if (sole) return [sole]
  const overridden = new Set(found.flatMap(({ definition }) => definition.overrides ?? []))
  const left = found.filter(({ definition }) => !overridden.has(definition.id))
  const level = Math.min(...left.map(({ definition }) => levelOf(definition)))
  const best = left.filter(({ definition }) => levelOf(definition) === level)
  // The first error causes the later ones. Among vague entries, the catalogue lists the more specific ones first.
  if (level === 0) return firstOfEach(best, ({ evidence }) => evidence)
  return best.toSorted((a, b) => catalogue.indexOf(a.definition) - catalogue.indexOf(b.definition)).slice(0, 1)
}

const isProven = ({ definition }: FoundCause): boolean => definition.rank === undefined

/** Joining lines is a guess, so it is left for pasted logs, which have no type, in which no line proves a cause. */
function causesDespiteWrapping(lines: readonly LogLine[], type: Failure['type'], known: Knowledge): FoundCause[] {
  const causes = causesOfPart(lines, type, known)
  if (type || causes.some(isProven)) return causes
  const others = unwrappedReadings(lines).map((reading) => causesOfPart(reading, type, known))
  return others.find((found) => found.some(isProven)) ?? causes
}

const firstOfEach = (causes: readonly FoundCause[], keyOf: (cause: FoundCause) => string): FoundCause[] =>
  [...Map.groupBy(causes, keyOf).values()].flatMap((group) => group.slice(0, 1))

/** The causes of a failure, the likeliest first. In the log of a backup job, `known.vmid` selects the guest. */
export function findCauses(failure: Failure, known: Knowledge = {}): FoundCause[] {
  const parts = failedParts(failure, known.vmid)
  const causes = parts.flatMap((lines) => causesDespiteWrapping(lines, failure.type, known))
  return firstOfEach(causes, ({ definition }) => definition.id).toSorted(
    (a, b) => levelOf(a.definition) - levelOf(b.definition),
  )
}
