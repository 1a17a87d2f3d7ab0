import { createHash, type X509Certificate } from 'node:crypto'

/**
 * Wraps the root certificate in a configuration profile for iPhone, iPad and Mac. Installing the profile again replaces
 * the earlier copy.
 */
export function mobileConfig(root: X509Certificate): string {
  const name = root.subject.replace(/^CN=/, '')
  const id = (what: string) => {
    const hex = createHash('sha256').update(root.raw).update(what).digest('hex')
    return [hex.slice(0, 8), hex.slice(8, 12), hex.slice(12, 16), hex.slice(16, 20), hex.slice(20, 32)].join('-')
  }
  const head = (what: string, type: string) => `
    <key>PayloadType</key><string>${type}</string>
    <key>PayloadVersion</key><integer>1</integer>
    <key>PayloadIdentifier</key><string>steward.${what}.${id(what)}</string>
    <key>PayloadUUID</key><string>${id(what)}</string>
    <key>PayloadDisplayName</key><string>${escaped(name)}</string>`
  return `<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE plist PUBLIC "-//Apple//DTD PLIST 1.0//EN" "http://www.apple.com/DTDs/PropertyList-1.0.dtd">
<plist version="1.0">
  <dict>${head('profile', 'Configuration')}
    <key>PayloadContent</key>
    <array><dict>${head('root', 'com.apple.security.root')}
      <key>PayloadContent</key><data>${root.raw.toString('base64')}</data>
    </dict></array>
  </dict>
</plist>
`
}

const escaped = (text: string) => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;')
