export type LogRow = Record<'id' | 'time' | 'result' | 'from' | 'to' | 'what', string>

/** Splits `VMID LEVEL CHAIN DATE:TIME ZONE MESSAGE: KEY=VALUE …`. Any other line is kept whole. */
export function parseLogLine(line: string, index: number): LogRow {
  const [, chain = '-', day = '', time = '', rest = line] = /^\d+ \d+ (\S+) ([^\s:]+):(\S+) \S+ (.*)$/.exec(line) ?? []
  const valueOf = (key: string) => new RegExp(` ${key}=(\\S+)`).exec(rest)?.[1] ?? ''
  const message = valueOf('SRC') ? rest.replace(/:? ?\b[A-Z]+=.*/, '') : rest
  return {
    id: String(index),
    time: `${day} ${time}`.trim(),
    result: chain === '-' ? message : `${message} · ${chain}`,
    from: valueOf('SRC'),
    to: valueOf('DST'),
    what: `${valueOf('PROTO')} ${valueOf('DPT')}`.trim(),
  }
}
