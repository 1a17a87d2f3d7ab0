import { maskedValue, redactSetting } from './stored-settings.ts'

// Cloud-init text and a container's environment are secret as a whole, because no pattern finds every key in them.
// Arguments are secret if they look as if they had a password.

const cloudInitFields = new Set(['yaml', 'commands'])
const settings = String.raw`env|args|entrypoint|lxc\.environment(?:\.\w+)?`
const isSetting = new RegExp(`^(?:${settings})$`)
/** As in `{ key: 'env', from, to }`. */
const nameFields = ['key', 'what']
const valueFields = new Set([
  'value',
  'pending',
  'from',
  'to',
  'before',
  'after',
  'was',
  'now',
  'wanted',
  'left',
  'back',
  'line',
])

/** An option of a command, or a line of a file, which `printf` may have escaped. */
const inText = new RegExp(String.raw`( --?(${settings}) |(?:^|\\n|')(${settings})(?:: | = ))(.+)`, 'gm')
const inQuery = new RegExp(String.raw`([ &](${settings})=)([^&\s]+)`, 'g')
const cloudConfig = /(#cloud-config(?:\n|\\n))[\s\S]*[^\n]/
/** Its content is Steward's own. */
const agentFile = 'steward-guest-agent.yaml'
const candidate = new RegExp(String.raw`#cloud-config|"(?:yaml|commands)":"|(?:\b|\\n)(?:${settings})\b`)

const isSecretSetting = (key: string, text: string) =>
  isSetting.test(key) && text !== '' && redactSetting(key, ` ${text}`) !== ` ${text}`

const decode = (text: string) =>
  text
    .replaceAll('+', ' ')
    .replaceAll(/%([\dA-F]{2})/g, (_, hex: string) => String.fromCodePoint(Number.parseInt(hex, 16)))

function maskText(text: string, isAgentFile: boolean): string {
  const isOwn = isAgentFile || text.split('#cloud-config', 1)[0]?.includes(agentFile)
  return (isOwn ? text : text.replace(cloudConfig, `$1${maskedValue}`))
    .replaceAll(inQuery, (all, start: string, key: string, value: string) =>
      isSecretSetting(key, decode(value)) ? `${start}${maskedValue}` : all,
    )
    .replaceAll(inText, (all, start: string, option: string | undefined, key: string, rest: string) =>
      // The rest of a command may have another of these options.
      isSecretSetting(option ?? key, rest) || /(?: --?|\\n)(?:env|lxc\.environment)\b/.test(rest)
        ? `${start}${maskedValue}`
        : all,
    )
}

/** The setting that a field of `parent` holds the value of. Arrays are pairs of key and value, or a command's words. */
function settingOf(parent: object, field: string): string {
  if (Array.isArray(parent)) {
    const before: unknown = parent[Number(field) - 1]
    return typeof before === 'string' && /^(?:-|lxc\.)/.test(before) ? before.replace(/^--?/, '') : ''
  }
  const names = valueFields.has(field) ? nameFields.map((name): unknown => Reflect.get(parent, name)) : []
  return names.find((name) => typeof name === 'string') ?? field
}

type Visitor = (text: string, parent: object, field: string) => unknown
function stringify(value: unknown, visit: Visitor): string {
  const parameters = new Set<unknown>()
  return JSON.stringify(value, function (this: object, field, part: unknown) {
    if (field === 'params') parameters.add(part)
    // The commands in a message are Steward's advice.
    return typeof part === 'string'
      ? visit(part, this, field === 'commands' && parameters.has(this) ? '' : field)
      : part
  })
}

/** Messages and errors quote these values without their key. A single word could also be an ID. */
function quotableSecretsIn(value: unknown): string[] {
  const found = new Set<string>()
  stringify(value, (text, parent, field) => {
    if (isSecretSetting(settingOf(parent, field), text))
      for (const part of text.split('\0')) if (part.length >= 6 && /[= ]/.test(part)) found.add(part)
    return null
  })
  return [...found].toSorted((a, b) => b.length - a.length)
}

/** `JSON.stringify`, which passes each string with a secret through `replace`. `source` is what `value` was made from. */
export function stringifyGuestSecrets(
  value: unknown,
  replace: (text: string, masked: string) => unknown,
  source?: unknown,
): string {
  const json = JSON.stringify(value)
  if (!candidate.test(json) && !candidate.test(JSON.stringify(source ?? null))) return json
  const quotable = quotableSecretsIn([value, source])
  return stringify(value, (text, parent, field) => {
    const isSecret = (cloudInitFields.has(field) && text !== '') || isSecretSetting(settingOf(parent, field), text)
    const isAgentFile = field === 'content' && Object.values(parent).includes(agentFile)
    const masked = isSecret
      ? maskedValue
      : quotable.reduce((rest, secret) => rest.replaceAll(secret, maskedValue), maskText(text, isAgentFile))
    return masked === text ? text : replace(text, masked)
  })
}

/** Masks cloud-init text, `env` and `args` anywhere in JSON data. Returns `value` itself if it has no secret. */
export function maskGuestSecrets<Value extends object | string>(value: Value, source?: unknown): Value {
  const json = stringifyGuestSecrets(value, (_, masked) => masked, source)
  return json.includes(maskedValue) && json !== JSON.stringify(value) ? JSON.parse(json) : value
}

/** Whether this is an input whose cloud-init text was masked, and so must not be applied. */
export const hasMaskedCloudInit = (input: unknown): boolean =>
  [...cloudInitFields].some((field) => JSON.stringify(input ?? null).includes(`"${field}":"${maskedValue}"`))
