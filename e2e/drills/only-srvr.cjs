// Preloaded into one `doctor` of a drill, which then meets Apache's default whitelist on servers that allow all commands.
// A relay would change the addresses that findings name, and could not look into TLS.
const { Socket } = require('node:net');

const { write } = Socket.prototype;

Socket.prototype.write = function (word, ...rest) {
  if (typeof word !== 'string' || !/^(?!srvr)[a-z]{4}$/.test(word)) return write.call(this, word, ...rest);
  const push = this.push.bind(this);
  // The text of Apache's NopCommand.
  const refusal = [`${word} is not executed because it is not in the whitelist.\n`];
  this.push = (chunk) => push(chunk === null ? null : (refusal.pop() ?? ''));
  // Ask the server all the same, so that one that hangs or closes the connection does so here too.
  return write.call(this, 'ruok', ...rest);
};
