const placeholder = '<redacted>'
const secretWords = new Set(['password', 'password2', 'passwd', 'pass', 'secret', 'token'])

function isSecretName(name: string): boolean {
  const words = name.toLowerCase().split('_')
  return words.some((word) => secretWords.has(word)) || (words.length > 1 && words.at(-1) === 'key')
}

function redactLine(line: string): string {
  if (line.startsWith('cipassword: ')) return `cipassword: ${placeholder}`
  // The value of a variable may contain blanks and commas.
  const [, start, variable = ''] = /^(lxc\.environment[\w.]*: *(\w+)=)./.exec(line) ?? []
  if (start !== undefined && isSecretName(variable)) return start + placeholder
  return line
    .replaceAll(/(?<=:\/\/[^\s/:]*:)[^\s/]+(?=@)/g, placeholder)
    .replaceAll(/(?<=\b(\w+)=)(?:,,|[^\s,])+/g, (value, name: string) => (isSecretName(name) ? placeholder : value))
}

/** Since 9.3, the report hides what looks like a credential (pve-manager: PVE/Report.pm, redact_credentials). */
export const redactReport = (text: string): string => text.split('\n').map(redactLine).join('\n')
