/** The requests of a program, in order. `{name}` is replaced by a given value or one kept from an earlier reply. */
export type ApiRequestStep = {
  /** `GET /api/session` */
  call: string
  body?: unknown
  /** The path of each kept value in the reply, such as `rows.0.id`, by name. */
  keep?: Readonly<Record<string, string>>
  /** The request is repeated until the reply contains this; `*` in the path means every item of a list. */
  until?: string
}
export type ApiResponse = { status: number; body: unknown }
export type ApiSender = (method: string, path: string, body: unknown) => Promise<ApiResponse>

const patienceMs = 150_000

/** Sends a program's requests and returns the last reply of each. */
export async function replayRequests(
  steps: readonly ApiRequestStep[],
  given: Readonly<Record<string, unknown>>,
  send: ApiSender,
  onAnswer: (step: ApiRequestStep, answer: ApiResponse) => void,
): Promise<void> {
  const known = new Map(Object.entries(given))
  for (const step of steps) {
    const [method = '', path = ''] = String(fill(step.call, known)).split(' ')
    const body = fill(step.body, known)
    let answer = await send(method, path, body)
    for (const endMs = Date.now() + patienceMs; step.until !== undefined && !contains(answer.body, step.until);) {
      if (Date.now() > endMs)
        throw new Error(`${step.call} never had ${step.until}: ${JSON.stringify(answer).slice(0, 2000)}`)
      await new Promise((done) => setTimeout(done, 50))
      answer = await send(method, path, body)
    }
    for (const [name, place] of Object.entries(step.keep ?? {})) known.set(name, at(answer.body, place))
    onAnswer(step, answer)
  }
}

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null

const at = (value: unknown, place: string): unknown =>
  place.split('.').reduce((held, name) => (isObject(held) ? held[name] : undefined), value)

function contains(value: unknown, place: string): boolean {
  const [list = '', inEach] = place.split('.*.')
  const found = at(value, list)
  if (inEach === undefined) return Boolean(found)
  return Array.isArray(found) && found.length > 0 && found.every((item) => at(item, inEach))
}

/** A text that consists of one name alone takes the value's type. */
function fill(value: unknown, known: ReadonlyMap<string, unknown>): unknown {
  if (typeof value === 'string') {
    const [, only] = /^\{(\w+)\}$/.exec(value) ?? []
    if (only !== undefined) return known.get(only) ?? undefined
    return value.replace(/\{(\w+)\}/g, (_, name: string) => encodeURIComponent(String(known.get(name))))
  }
  if (Array.isArray(value)) return value.map((part) => fill(part, known))
  if (!isObject(value)) return value
  return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, fill(part, known)]))
}
