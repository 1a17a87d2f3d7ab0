import { expect, test, vi } from 'vitest'
import { copyText } from './clipboard.ts'

test('copies with the older command if the browser denies the clipboard permission', async () => {
  vi.spyOn(navigator.clipboard, 'writeText').mockRejectedValueOnce(new DOMException('denied', 'NotAllowedError'))
  const clipboardData = new DataTransfer()
  const execCommand = () => !document.dispatchEvent(new ClipboardEvent('copy', { clipboardData, cancelable: true }))
  Object.assign(document, { execCommand })
  await copyText('mia@pve')
  expect(clipboardData.getData('text/plain')).toBe('mia@pve')
})
