const key = new URLSearchParams(location.search).get("key") ?? "";

// keyed returns the address of a function of the server that has opened this page.
export const keyed = (path) => `${path}?key=${encodeURIComponent(key)}`;

// call calls a function and returns its reply. With a body, the request is a POST. Options are those of fetch.
export async function call(path, body, options) {
  const response = await fetch(keyed(path), { ...(body && { method: "POST", body: JSON.stringify(body) }), ...options }).catch(() => {
    throw new Error("The command that serves this page has ended. Run it again, and open the new URL that it prints.");
  });
  if (!response.ok) throw new Error((await response.text()).trim());
  return response.json();
}
