export type Command =
  | { kind: 'simple'; words: string[] }
  | { kind: 'group'; body: CommandList }
  | { kind: 'if' | 'while'; condition: CommandList; body: CommandList }

/** Pipelines, each with the operator before it. */
export type CommandList = { after: string; pipeline: Command[] }[]

const token = /&&|\|\||>>|[|;>]|(?:'[^']*'|"[^"]*"|\\.|[^\s'"\\&|;>])+|\S/g
const separators = ['&&', '||', ';']

/** @throws SyntaxError */
export function parseLine(line: string): CommandList {
  const rest: string[] = line.match(token) ?? []
  const take = (...wanted: string[]) => (wanted.includes(rest[0] ?? '') ? rest.shift() : undefined)
  const unexpected = (word = rest[0] ?? 'the end of the line') => new SyntaxError(`syntax error near ${word}`)

  function command(): Command {
    if (take('{')) return { kind: 'group', body: listUntil('}') }
    if (take('if')) return { kind: 'if', condition: listUntil('then'), body: listUntil('fi') }
    if (take('while')) return { kind: 'while', condition: listUntil('do'), body: listUntil('done') }
    const end = rest.findIndex((word) => word === '|' || separators.includes(word))
    const words = rest.splice(0, end < 0 ? rest.length : end)
    const stray = words.find((word) => /^['"\\&]$/.test(word))
    if (words.length === 0 || stray !== undefined) throw unexpected(stray)
    return { kind: 'simple', words }
  }

  function listUntil(closing?: string): CommandList {
    const list: CommandList = []
    let after: string | undefined = ';'
    while (after !== undefined && !(after === ';' && rest[0] === closing)) {
      const pipeline = [command()]
      while (take('|')) pipeline.push(command())
      list.push({ after, pipeline })
      after = take(...separators)
    }
    if (rest[0] !== closing) throw unexpected()
    rest.shift()
    return list
  }

  return listUntil()
}
