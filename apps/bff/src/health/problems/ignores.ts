import type { GuestRow } from '@steward/contracts'
import { subjectKey, type ProblemSubject } from '@steward/diagnostics'
import { compileWildcard } from './wildcard.ts'

/**
 * Patterns of objects that the rules ignore: `guest/105`, `tag:lab`, `name:test-*`. With a rule in front, as in
 * `guest-agent-off=tag:lab`, only that rule ignores them.
 */
export function compileIgnores(
  patterns: readonly string[],
  guests: ReadonlyMap<string, GuestRow>,
): (rule: string, subject: ProblemSubject) => boolean {
  const compiled = patterns.map((pattern) => {
    const [, rule, rest] = /^(?:([a-z0-9-]+)=)?(.*)$/.exec(pattern) ?? []
    return { rule: rule ?? null, matches: matcher(rest ?? pattern) }
  })
  return (rule, subject) =>
    compiled.some(
      (pattern) =>
        (pattern.rule === null || pattern.rule === rule) &&
        pattern.matches(subject, subject.kind === 'guest' ? guests.get(subject.id.split('/')[0] ?? '') : undefined),
    )
}

function matcher(text: string): (subject: ProblemSubject, guest: GuestRow | undefined) => boolean {
  const tag = /^tag:(.+)$/.exec(text)?.[1]
  if (tag !== undefined) return (_, guest) => guest?.tags.includes(tag) ?? false
  const name = /^name:(.+)$/.exec(text)?.[1]
  if (name !== undefined) {
    const fits = compileWildcard(name)
    return (_, guest) => fits(guest?.name ?? '')
  }
  return (subject) => subjectKey(subject) === text
}
