export type LogLine = {
  /** The line as it was given. */
  raw: string
  /** The message, without quoting, colours, time stamps and prefixes. A wrapped line is followed by its continuation. */
  text: string
  /** Where the continuation begins in `text`. */
  ownLength: number
  /** From the prefix of a journal's line. */
  program: string | null
  isWarning: boolean
  isTaskError: boolean
}

const maxLength = 1000
const maxPrefixes = 12
const maxContinuations = 4
/** A log without its line breaks, with a heading, code fences or empty lines around it. */
const maxJoinedLines = 5

/** A failed command is quoted in full between its name and its error, so the middle says least. */
export const shorten = (text: string): string =>
  text.length > maxLength ? `${text.slice(0, maxLength / 2)} … ${text.slice(-maxLength / 2)}` : text

const time = String.raw`\d\d?:\d\d:\d\d(?:[.,]\d+)?(?: [AP]M)?(?:Z| ?[+-]\d\d:?\d\d| UTC| (?!POST|PUT|GET)[A-Z]{2,3}T\b)?`
const date = String.raw`(?:\p{L}{2,3},? )?(?:\d{1,4}[-/.]\d\d?[-/.]\d{2,4}|[\p{L}\d]{1,4}\p{L}\.? {1,2}\d\d?(?:,? \d{4})?),?[ T]`
const stamp = new RegExp(
  String.raw`^(?:\[?(?:${date})?${time}(?: \d{4}(?=\]))?\]?|\[ *\+?\d+\.\d+\]|\d{10}\.\d+):?\s*`,
  'u',
)
const decoration =
  /^(?:[>│|]|\d+ │|[┌├╞└][─-╬]+$|`+|\[code[^\]]{0,20}\]|<\d>|\d{3,9}(?:-\d+)?: |(?:INFO|ERROR|TASK ERROR):)\s*/i
/** What grep, and dmesg with -x or -H, put in front. */
const toolPrefix = /^(?:\/var\/log\/[\w./-]+(?::(?:\d+:)?(?! )| (?=\d))|kern ?:\w+ ?: |\[\w{3} ?\d\d? \d\d:\d\d\] )/
const remoteNode = /^\[[a-z][\w.-]*\] (?!crit:|notice:)/
const sender = /^(?:[\w.-]+ )?(?:(kernel)|([\w./@()-]+)\[\d+\]):(?! segfault)\s*/
const colour = /(?:\p{Cc}|\\u001b|\\x1b|\\033|#033|\^\[|␛)\[[\d;?]{0,20}[a-zA-Z]/gu
/** Of a guest's hook script, only the phase pre-start can fail a task (`exec_hookscript` in GuestHelpers.pm). */
const warning =
  /^(?:[\w-]+: (?:-\w+ \S+ )?)?warn(?:ing)?\b|^W: |^lxc-start \d+ [\d.]+ WARN |^tar: .*: Warning: |^hookscript error for \d+ on (?:pre-stop|post-)/i

/** Lines that repeat names, notes and options that a user has chosen. */
const echo =
  /^(?:(?:VM|CT) Name:|starting new backup job:|(?:description|name|hostname|tags|notes?|comment|notes-template):(?! invalid format - )|#(?!\d+: |#* (?:TASK )?ERROR: )|(?:<\S+> )?update (?:VM|CT) \d+:|(?:in|ex)clud(?:e disk|ing (?:\w+ )?mount point) )/i

/** Complaints after which the task carries on. */
const routine = [
  // LXC's debug output, apart from that of scripts and the start of init.
  /^(?:lxc[\w-]* (?:\d+ )?[\d.]+ )?(?:DEBUG|INFO|TRACE|NOTICE) \w+ - (?!.*(?:produced output|- Started "))/,
  /could not notify via/,
  /^error writing '1' to '\S+\/reset'/,
  /^VM quit\/powerdown failed - terminating now/,
  // The Backup Server's client then sends everything.
  /^(?:Couldn't (?:re-use|download)|Error downloading \S+ from) previous manifest/,
  // LVM's option saferemove writes zeros until the volume ends.
  /zero out finished \(note: /,
  /^Used shared storage '[^']+' is not online on source node/,
  // systemctl has met the limit for inotify, which the kernel reports as lack of space.
  /^Failed to add \S+ to directory watch/,
]

const entities: Readonly<Record<string, string>> = { '&quot;': '"', '&gt;': '>', '&lt;': '<', '&amp;': '&' }

/** Most lines have none of this, and need no copy. */
const markup = /[^ -~]|[\\&`*[]|  /

const toPlainText = (text: string): string =>
  text
    .replaceAll(colour, '')
    .replaceAll(/\\u(00[2-7][\da-f])/gi, (_, hex: string) => String.fromCodePoint(Number.parseInt(hex, 16)))
    .replaceAll(/\\{1,7}(["'/])/g, '$1')
    .replaceAll(/[‘’]|&#0?39;|&#x27;|&apos;/g, "'")
    .replaceAll(/[“”]/g, '"')
    .replaceAll(/&(?:quot|gt|lt|amp);/g, (entity) => entities[entity] ?? entity)
    .replaceAll(/\p{Cf}|`{1,3}$|^\*\*|\*\*$|\[\/code\]|│$/giu, '')
    .replaceAll(/[\s\p{Cc}]+/gu, ' ')
    .trim()

/** People often copy a failed command from its path on, without the words by which the patterns know it. */
const cutCommand = /^'?(?=\/(?:usr\/)?s?bin\/.*' failed: )/

function readMessage(raw: string, message: string): LogLine {
  const short = shorten(message)
  let text = markup.test(short) ? toPlainText(short) : short.trim()
  let program: string | null = null
  for (let count = 0; count < maxPrefixes; count++) {
    let prefix = stamp.exec(text) ?? decoration.exec(text) ?? toolPrefix.exec(text)
    if (!prefix && program === null) {
      prefix = sender.exec(text) ?? remoteNode.exec(text)
      program = prefix?.[1] ?? prefix?.[2] ?? null
    }
    if (!prefix) break
    text = text.slice(prefix[0].length)
  }
  text = text.replace(cutCommand, "command '")
  return {
    raw,
    text,
    ownLength: text.length,
    program,
    isWarning: warning.test(text),
    isTaskError: short.includes('TASK ERROR'),
  }
}

/** A reply of the API, or a tool's output in JSON, holds a whole log in one line. */
function messagesOf(raw: string): string[] {
  const fields = [...raw.matchAll(/"(?:t|MESSAGE)" ?: ?"((?:[^"\\]|\\.){0,8000})/g)].map(([, text = '']) => text)
  return fields.length > 0 ? fields : raw.split(/\\{1,2}[rn]|#012/)
}

function readLine(raw: string): LogLine[] {
  const whole = readMessage(raw, raw)
  if (!/(?<!\s\\)\\n|#012|"(?:t|MESSAGE)"/.test(raw) || echo.test(whole.text)) return [whole]
  return messagesOf(raw).map((message) => {
    const line = readMessage(raw, message)
    return { ...line, program: whole.program ?? line.program }
  })
}

const isBoxed = (line: LogLine): boolean => line.text !== '' && line.raw.slice(0, 60).includes('│')

/** Terraform wraps a message at any word, and draws a bar beside it. */
function withContinuation(line: LogLine, at: number, lines: readonly LogLine[]): LogLine {
  if (!isBoxed(line)) return line
  const next = lines.slice(at, at + 1 + maxContinuations)
  const end = next.findIndex((other) => !isBoxed(other))
  const paragraph = end === -1 ? next : next.slice(0, end)
  return { ...line, text: shorten(paragraph.map(({ text }) => text).join(' ')) }
}

const levelInLine = /(?<!TASK )(?=(?:INFO|WARN|ERROR|TASK ERROR): )/

/** Some forms and chats drop line breaks. In a log that has kept them, a level inside a line is only quoted. */
function withLostBreaks(line: string, _: number, lines: readonly string[]): string[] {
  const parts = lines.length <= maxJoinedLines ? line.split(levelInLine) : []
  return parts.filter((part) => part.startsWith('INFO: ')).length > 1 && !/\\n|#012|"(?:t|MESSAGE)"/.test(line)
    ? parts.map((part) => part.trimEnd())
    : [line]
}

/** Reads a log as PVE returns it or as people paste it. Lines that cannot show a cause are left out. */
export const readLog = (log: readonly string[]): LogLine[] =>
  log
    .flatMap((line) => line.split(/\r\n?|\n/))
    .flatMap(withLostBreaks)
    .flatMap(readLine)
    .map(withContinuation)
    .filter(({ text }) => text !== '' && !echo.test(text) && !routine.some((pattern) => pattern.test(text)))
