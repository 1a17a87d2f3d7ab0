/** Copies the selection, or the data that a listener of the `copy` event sets. False if the browser refuses. */
// oxlint-disable-next-line typescript/no-deprecated -- over plain http there is no navigator.clipboard
export const execCopyCommand = (): boolean => document.execCommand('copy')

/** Also works over plain http, which is common in a home network. Has to be called during a click. */
export async function copyText(text: string): Promise<void> {
  if (!navigator.clipboard) return copyByCommand(text)
  // A browser that denies the permission may still allow the older command.
  return navigator.clipboard.writeText(text).catch(() => copyByCommand(text))
}

function copyByCommand(text: string): void {
  let isSet = false
  const setText = (event: ClipboardEvent) => {
    event.preventDefault()
    event.clipboardData?.setData('text/plain', text)
    isSet = event.clipboardData !== null
  }
  document.addEventListener('copy', setText)
  const isCopied = execCopyCommand()
  document.removeEventListener('copy', setText)
  if (!isCopied || !isSet) throw new Error('the browser refused to copy')
}
